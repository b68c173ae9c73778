/**
 * The left side of the place: files, and the code.
 *
 * A file on the disk is read-only here, because two editors of one file would overwrite each other.
 */
import { ChevronDown, FileCode, FolderOpen } from "lucide-react";
import { useLayoutEffect, useRef } from "react";
import { algorithmPlace, openAlgorithm, slots } from "../door.ts";
import { useExamples } from "../../../catalogue/examples.ts";
import { commandItem, runCommand } from "../../../base/commands.ts";
import { plural } from "../../../base/format.ts";
import type { Example } from "../../../base/kind-views.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../../../base/ui/menu.tsx";
import { draftIn, earlierDrafts } from "./drafts.ts";
import { editor } from "./editor.ts";
import { openCopy } from "./opening.ts";
import styles from "./place.module.css";
import { RealButton } from "./real.tsx";
import { type Opened, useAlgorithm } from "./store.ts";

function openEntries(shipped: readonly Example[]): readonly MenuEntry[] {
  const state = labStore.getState();
  const { opened } = useAlgorithm.getState();
  const watched = state.lab?.studio.algorithm;
  const drafts = [draftIn(slots.copy) ?? [], earlierDrafts()]
    .flat()
    .filter(
      ({ text }, index, all) => text !== opened?.text && all.findIndex((one) => one.text === text) === index,
    )
    .map((draft, index) => ({
      label: `${index + 1}. ${draft.file} (${plural(draft.text.trimEnd().split("\n").length, "line")})`,
      run: () => openCopy(draft),
    }));
  return [
    commandItem("algorithm.open", state, FolderOpen),
    ...(watched
      ? [{ label: watched.path, icon: FileCode, run: () => openAlgorithm({ kind: "watched" }) }]
      : []),
    "separator",
    ...shipped.map(({ name, title }) => ({
      label: draftIn(name) === null ? title : `${title} (edited)`,
      checked: name === opened?.slot,
      run: () => openAlgorithm({ kind: "shipped", name }),
    })),
    ...(drafts.length === 0 ? [] : (["separator", { label: "Earlier code", entries: drafts }] as const)),
  ];
}

function Origin({ slot, path, text, shipped }: Opened) {
  const problem = useLab(({ lab }) => lab?.studio.algorithm?.problem ?? null);
  if (slot !== slots.watched)
    return (
      <p className={styles["origin"]}>
        {text === shipped
          ? "Edit the code: it runs again when you stop typing."
          : shipped === null
            ? "This is a copy, which the browser keeps. Edits do not change your file."
            : "The browser keeps your edits."}
      </p>
    );
  return (
    <p className={styles["origin"]}>
      <code>{path}</code>
      <output data-problem={problem !== null}>
        {problem === null
          ? "Edit it in your own editor: saving runs it again."
          : `${problem} The text shown is the last version that was read.`}
      </output>
    </p>
  );
}

export function CodePane() {
  const room = useRef<HTMLDivElement>(null);
  const opened = useAlgorithm((state) => state.opened);
  const shipped = useExamples().filter(({ place }) => place.name === algorithmPlace);
  useLayoutEffect(() => room.current!.append(editor.host), []);
  return (
    <section className={styles["pane"]} aria-label="Code">
      <div className={styles["files"]}>
        <h2 className={styles["name"]}>{opened?.file}</h2>
        <Menu entries={() => openEntries(shipped)}>
          <Button variant="quiet">
            Open <ChevronDown size="1em" aria-hidden />
          </Button>
        </Menu>
        {opened !== null && opened.slot !== slots.watched && (
          <Button variant="quiet" onClick={() => runCommand("algorithm.save")}>
            Save
          </Button>
        )}
        {opened?.shipped != null && opened.shipped !== opened.text && (
          <Button variant="quiet" onClick={() => runCommand("algorithm.reset")}>
            Reset
          </Button>
        )}
      </div>
      <div ref={room} className={styles["editor"]} hidden={opened === null} />
      {opened !== null && (
        <div className={styles["foot"]}>
          <Origin {...opened} />
          {opened.isAgreed && <RealButton />}
        </div>
      )}
    </section>
  );
}
