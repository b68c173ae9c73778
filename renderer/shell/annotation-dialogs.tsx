import { useState } from "react";
import {
  type AnnotationChange,
  groupNameLengthMax,
  noteLengthMax,
} from "../../shared/contract/annotations.ts";
import { elapsed } from "../../shared/text/time.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { annotate, useAnnotations } from "../base/session/annotations.ts";
import { closeOverlay, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Field, InputField, TextArea } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { grouped, groupOf } from "../timeline/lanes/lanes.ts";
import { useDraft } from "../timeline/notes.ts";
import styles from "../base/ui/dialog-form.module.css";

/** The dialog stays open if the change cannot be saved, so that the text is not lost. */
function finish(text: string, change: AnnotationChange): void {
  void annotate(text, change).then((isSaved) => isSaved && closeOverlay());
}

const editor = { className: styles["form"], onClose: closeOverlay, submitLabel: "Save" };

export function NoteDialog() {
  const note = useDraft();
  const eventLog = useLab((state) => state.eventLog);
  const [isKnown] = useState(() => useAnnotations.getState().notes.some(({ id }) => id === note.id));
  const event = eventLog.event(note.event ?? 0);
  const save = () =>
    finish(isKnown ? "edit a note" : "add a note", { note: { ...note, text: note.text.trim() } });
  return (
    <FormDialog
      {...editor}
      title="Note"
      onSubmit={save}
      beforeCancel={
        isKnown && (
          <Button variant="danger" onClick={() => finish("delete a note", { remove: note.id })}>
            Delete
          </Button>
        )
      }
    >
      <Field
        label={
          event === undefined ? `At ${elapsed(note.at - eventLog.first, 1)}` : sentenceOf(event, eventLog)
        }
        hint="The note is saved in the recording. Without text, it is a bookmark. Shift+Enter begins a new line."
      >
        {(control) => (
          <TextArea
            {...control}
            data-focus
            maxLength={noteLengthMax}
            value={note.text}
            onChange={({ target }) => useDraft.setState({ text: target.value })}
            onKeyDown={(stroke) => {
              if (stroke.key !== "Enter" || stroke.shiftKey || stroke.nativeEvent.isComposing) return;
              stroke.preventDefault();
              save();
            }}
          />
        )}
      </Field>
    </FormDialog>
  );
}

/** Edits the group of the selected lane, or makes a new one. */
export function GroupDialog() {
  const all = useLab((state) => state.eventLog.lanes);
  const [{ lanes }] = useState(useAnnotations.getState);
  const selected = useLab((state) => state.overlayNode);
  const known = selected === null ? null : groupOf(lanes, selected);
  const [group, setGroup] = useState(
    known ?? {
      name: `Group ${lanes.groups.length + 1}`,
      nodes: selected === null ? [] : [selected],
      collapsed: false,
    },
  );
  const others = known === null ? lanes : grouped(lanes, { ...known, nodes: [] });
  const name = group.name.trim();
  const isTaken = others.groups.some((other) => other.name === name);
  const save = () => finish(`group lanes as ${name}`, { lanes: grouped(others, { ...group, name }) });
  const toggle = (node: string) =>
    setGroup({ ...group, nodes: all.filter((each) => group.nodes.includes(each) !== (each === node)) });
  return (
    <FormDialog
      {...editor}
      title="Group lanes"
      onSubmit={name === "" || isTaken || group.nodes.length === 0 ? null : save}
      beforeCancel={
        known !== null && (
          <Button onClick={() => finish(`ungroup ${known.name}`, { lanes: others })}>Ungroup</Button>
        )
      }
    >
      <InputField
        label="Name"
        error={isTaken ? "Another group has this name." : null}
        data-focus
        maxLength={groupNameLengthMax}
        value={group.name}
        onValue={(name) => setGroup({ ...group, name })}
      />
      <fieldset className={styles["strategies"]}>
        <legend>Lanes</legend>
        <div className={styles["row"]}>
          {all.map((node) => (
            <label key={node}>
              <input type="checkbox" checked={group.nodes.includes(node)} onChange={() => toggle(node)} />{" "}
              {node}
            </label>
          ))}
        </div>
      </fieldset>
      <label>
        <input
          type="checkbox"
          checked={group.collapsed}
          onChange={({ target }) => setGroup({ ...group, collapsed: target.checked })}
        />{" "}
        Collapse them into one row
      </label>
    </FormDialog>
  );
}
