import { useEffect, useState } from "react";
import { decodeBeginning } from "../../shared/text/decode.ts";
import { labStore } from "../base/store.ts";
import {
  closeTransferDialog,
  closeTransferDialog as close,
  type ImportRequest,
  useTransferDialog,
} from "../base/host/transfer-dialog.ts";
import { Button } from "../base/ui/button.tsx";
import { Field, InputField, TextArea } from "../base/ui/field.tsx";
import { FormDialog, Problem } from "../base/ui/form.tsx";
import { ExportDialog } from "./export-dialog.tsx";
import { importable, importFiles } from "./import.ts";
import styles from "./transfer.module.css";
import { endTransfer, useTransfers } from "../base/host/transfer.ts";

/** Imports the files that are dropped anywhere on the window. Returns true while files are held over it. */
function useDrop(): boolean {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const ending = new AbortController();
    const onDrag = (event: DragEvent) => {
      if (event.defaultPrevented || event.dataTransfer?.types.includes("Files") !== true)
        return setOver(false);
      event.preventDefault();
      setOver(event.type === "dragover" || (event.type === "dragleave" && event.relatedTarget !== null));
      if (event.type !== "drop") return;
      closeTransferDialog();
      void importFiles([...event.dataTransfer.files]);
    };
    for (const name of ["dragover", "dragleave", "drop"] as const)
      addEventListener(name, onDrag, { signal: ending.signal });
    return () => ending.abort();
  }, []);
  return isOver;
}

const previewBytes = 4_000;

/** Asks for the regular expressions of a log, beside its first lines. */
function ImportDialog(request: ImportRequest) {
  const { files, error } = request;
  const [pattern, setPattern] = useState(
    request.pattern ?? String.raw`^(?<host>\S+) (?<clock>{.*?}) (?<event>.*)`,
  );
  const [delimiter, setDelimiter] = useState(request.delimiter ?? "");
  const [preview, setPreview] = useState("");
  useEffect(() => {
    files[0]!
      .slice(0, previewBytes)
      .arrayBuffer()
      .then((bytes) => decodeBeginning(new Uint8Array(bytes)))
      .then(setPreview, () => setPreview(""));
  }, [files]);
  const submit = () => {
    close();
    void importFiles(files, { ...(pattern !== "" && { pattern }), ...(delimiter !== "" && { delimiter }) });
  };
  return (
    <FormDialog
      title="Import a log with vector clocks"
      size="large"
      className={styles["form"]}
      onClose={close}
      submitLabel="Import"
      onSubmit={submit}
    >
      <Problem className={styles["problem"]} text={error ?? null} />
      {/^[^\0]+$/.test(preview) && (
        <Field label={`The beginning of ${files[0]!.name}`}>
          {(control) => <TextArea {...control} readOnly rows={7} wrap="off" value={preview} />}
        </Field>
      )}
      <InputField
        label="Pattern of an event"
        hint="A regular expression with the named groups “host”, “clock” and “event”. For a log without clocks, use “timestamp” and “request” instead of “clock”. Leave it empty for the usual logs of ShiViz and GoVector."

        mono
        data-focus
        value={pattern}
        onValue={setPattern}
      />
      <InputField
        label="Delimiter of executions"
        hint="Each execution becomes a recording, named by the pattern’s “trace” group."

        mono
        placeholder="^=== (?<trace>.*) ===$"
        value={delimiter}
        onValue={setDelimiter}
      />
    </FormDialog>
  );
}

/** Everything that exports and imports show: their dialogs, their progress, and the target for dropped files. */
export function Transfers() {
  const { request } = useTransferDialog();
  const { running } = useTransfers();
  const isOver = useDrop();
  return (
    <>
      {request?.kind === "export" && <ExportDialog key={request.format} {...request} />}
      {request?.kind === "import" && <ImportDialog {...request} />}
      <div className={styles["running"]}>
        {running.map(({ id, title, words, share }) => (
          <section key={id} aria-label={title}>
            <output>{title}</output>
            <progress aria-label={words} value={share ?? undefined} />
            <span>{words}</span>
            <Button onClick={() => endTransfer(id)}>Cancel</Button>
          </section>
        ))}
      </div>
      {isOver && (
        <div className={styles["drop"]}>
          <p>
            <b>Drop to open</b>
            {importable(labStore.getState())}
          </p>
        </div>
      )}
    </>
  );
}
