/** Imports the files that somebody chooses or drops, and opens the first session. A scenario is played, a history is checked, and code is shown. */
import { LabError } from "../../shared/contract/errors.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { LogSyntax } from "../../shared/contract/transfer.ts";
import { hasScenarioEnding } from "../../shared/scenario/recognise.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { kindPlaces } from "../base/kind-views.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { closeErrors, showToast } from "../base/toasts.ts";
import { openTransferDialog } from "../base/host/transfer-dialog.ts";
import { sendImport } from "../base/host/transfer.ts";
import { checkIfHistory } from "../history/checking.ts";
import { playIfScenario } from "./scenario.ts";

export const importable = ({ isSite }: LabStore): string =>
  isSite
    ? "This page opens scenarios, algorithms, sketches and exported pages."
    : "Lightcone opens scenarios, algorithms, sketches, histories, session files, exported pages, traces of OpenTelemetry, Jaeger and Zipkin, ShiViz and GoVector logs, logs with times and request ids, and JSON Lines.";

/** A regular expression cannot help with files that end like this. */
const notLog = /\.(lightcone|sketch|mmd|mermaid|html?|jsonl?|ndjson)(\.gz|\.zst)?$/i;

async function showIfCode(files: readonly File[]): Promise<boolean> {
  // Code that comes with a scenario is played by it. The site cannot do that, so it shows the code.
  if (!labStore.getState().isSite && files.some(({ name }) => hasScenarioEnding(name))) return false;
  for (const { openFiles } of kindPlaces()) if (await openFiles(files)) return true;
  return false;
}

export async function importFiles(files: readonly File[], syntax: LogSyntax = {}): Promise<void> {
  if (files.length === 0) return;
  closeErrors();
  try {
    if (
      syntax.pattern === undefined &&
      ((await showIfCode(files)) || (await checkIfHistory(files)) || (await playIfScenario(files)))
    )
      return;
  } catch (error) {
    return showToast({ level: "error", text: messageOf(error) });
  }
  await importSessions(files, syntax);
}

async function importSessions(files: readonly File[], syntax: LogSyntax): Promise<void> {
  const { isSite } = labStore.getState();
  try {
    const sessions = await sendImport(files, syntax);
    if (sessions !== null) showImported(sessions);
  } catch (error) {
    const isNamed = error instanceof LabError && error.reason === "unsupported_format";
    // The site does not read logs.
    if (isSite || isNamed || (syntax.pattern === undefined && files.some(({ name }) => notLog.test(name))))
      showToast({ level: "error", text: messageOf(error) });
    else openTransferDialog({ kind: "import", files, ...syntax, error: messageOf(error) });
  }
}

/** Opens the first of the sessions, however their files came into the lab. */
export function showImported(sessions: readonly SessionInfo[]): void {
  const { openRecorded, openPlace } = labStore.getState();
  if (sessions[0] !== undefined) openRecorded(sessions[0]);
  if (sessions.length > 1)
    showToast({
      level: "info",
      text: `${sessions.length} recordings were imported. This is the first.`,
      action: { label: "Show all", run: () => openPlace("recordings") },
    });
}

/** The inputs are not in the document, so without a reference they could be garbage collected before their event. */
const openInputs = new Set<HTMLInputElement>();

/** Resolves to an empty list when the person cancels. */
export function pickFiles(accept = ""): Promise<File[]> {
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true, accept });
  openInputs.add(input);
  return new Promise((resolve) => {
    for (const name of ["change", "cancel"])
      input.addEventListener(name, () => {
        openInputs.delete(input);
        resolve([...(input.files ?? [])]);
      });
    input.click();
  });
}
