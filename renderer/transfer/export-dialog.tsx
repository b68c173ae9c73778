import { useState } from "react";
import { type ExportFormatName, exportFormatNames } from "../../shared/contract/transfer.ts";
import { formats, isInstalledFormat } from "../../shared/export/formats.ts";
import { labStore, showsMembership } from "../base/store.ts";
import { closeTransferDialog as close, type ExportRequest } from "../base/transfer-dialog.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { Field, Input, Select } from "../base/ui/field.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { copy, exportSession, save } from "./export.ts";
import { partsOf } from "./parts.ts";
import { openInPerfetto, perfettoAddress } from "./perfetto.ts";
import styles from "./transfer.module.css";

const diagrams: ReadonlySet<ExportFormatName> = new Set(["mermaid", "plantuml", "tikz"]);

const asSentence = (words: string) => `${words[0]!.toUpperCase()}${words.slice(1)}.`;

const closing = (start: () => Promise<unknown>) => (event: { preventDefault(): void }) => {
  event.preventDefault();
  close();
  void start();
};

/** Until the person chooses, a diagram shows the selection, and every other format the whole session. */
export function ExportDialog(request: ExportRequest) {
  const [parts] = useState(() => partsOf(labStore.getState(), request.rows));
  const { isSite } = labStore.getState();
  const offered = exportFormatNames.filter((name) => !isSite || !isInstalledFormat(name));
  const [format, setFormat] = useState(offered.includes(request.format) ? request.format : offered[0]!);
  const hasViewer = format === "perfetto" && !isSite;
  const [chosen, choose] = useState(request.rows === undefined ? null : 0);
  const [withMembership, setMembership] = useState<boolean | null>(null);
  const [address, setAddress] = useState(perfettoAddress);
  const isDiagram = diagrams.has(format);
  const index = chosen ?? (isDiagram ? 0 : parts.length - 1);
  const membership =
    withMembership ?? (!isDiagram || "events" in parts[index]!.part || showsMembership(labStore.getState()));
  const isScenario = format === "scenario";
  const part = isScenario ? {} : { ...parts[index]!.part, membership };
  const viewer = /^https?:\/\//.test(address) ? URL.parse(address) : null;
  return (
    <Dialog title="Export" onClose={close}>
      <form className={styles["form"]} onSubmit={closing(() => exportSession(format, part, save))}>
        <Field label="Format" hint={asSentence(formats[format].about)}>
          {(control) => (
            <Select
              {...control}
              data-focus
              value={format}
              onChange={({ target }) => setFormat(target.value as ExportFormatName)}
            >
              {offered.map((name) => (
                <option key={name} value={name}>
                  {formats[name].title} (.{formats[name].extension})
                </option>
              ))}
            </Select>
          )}
        </Field>
        {!isScenario && (
          <>
            <Field
              label="Events"
              hint="For other parts, select an event, search, or drag over the timeline with Shift."
            >
              {(control) => (
                <Select {...control} value={index} onChange={({ target }) => choose(Number(target.value))}>
                  {parts.map(({ label }, value) => (
                    <option key={label} value={value}>
                      {label}
                    </option>
                  ))}
                </Select>
              )}
            </Field>
            <Toggle
              label="Include membership (probes and rumours)"
              checked={membership}
              onChange={setMembership}
            />
          </>
        )}
        {hasViewer && (
          <Field
            label="Address of Perfetto"
            hint="The trace goes to the tab with this address, and is not uploaded."
            error={viewer === null ? "An address begins with https:// or http://." : null}
          >
            {(control) => (
              <Input {...control} mono value={address} onChange={({ target }) => setAddress(target.value)} />
            )}
          </Field>
        )}
        <div className={styles["actions"]}>
          <Button onClick={close}>Cancel</Button>
          {isDiagram && <Button onClick={closing(() => exportSession(format, part, copy))}>Copy</Button>}
          {hasViewer && (
            <Button disabled={viewer === null} onClick={closing(() => openInPerfetto(viewer!, part))}>
              Open in Perfetto
            </Button>
          )}
          <Button variant="primary" type="submit">
            Export
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
