/** A recorded storm, and ways to export and import it within the process of a test. */
import { join } from "node:path";
import { SessionFile } from "../../../main/sessions/file.ts";
import { exportTo, type ExportWish } from "../../../main/transfer/export.ts";
import { asSessionFiles, readImport } from "../../../main/transfer/import.ts";
import { redacted } from "../../../main/transfer/part.ts";
import { noAnnotations } from "../../../shared/contract/annotations.ts";
import type { WholeSession } from "../../../shared/formats/import/session.ts";
import { asNodeId } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { storm } from "../../shared/simulation/storm.ts";

export const rendererDir = join(import.meta.dirname, "../../../dist/renderer");
export const markup = `</title></script><img src=x onerror="document.title='run'"> & <!--`;
export const report = (): Promise<void> => Promise.resolve();

/** Its name has markup, and so has a note at its last request, during which a node is down. */
export function stormRecording(): WholeSession {
  const lab = storm({ seed: 7, nodes: 3, stormMs: 600, buggify: false });
  lab.act({ name: "kill", value: asNodeId("node-3") });
  lab.call("node-1", { op: "put", key: "last", value: "word" });
  lab.run(200);
  const { events } = lab;
  const index = events.findLastIndex(({ name }) => name === "request");
  const notes = [{ id: "note", at: events[index]!.at, event: index + 1, text: `Look ${markup}` }];
  return {
    meta: { name: markup, createdAt: 1e12, recordedBy: "0.0.0" },
    events,
    annotations: { ...noAnnotations, notes },
  };
}

export async function exportFile(
  from: string,
  to: string,
  wish: Pick<ExportWish, "format"> & Partial<ExportWish>,
): Promise<string> {
  const session = SessionFile.open(from, true);
  try {
    await exportTo(to, await redacted(session, report), {
      part: {},
      view: {},
      rendererDir,
      report,
      warn: () => undefined,
      ...wish,
    });
    return to;
  } finally {
    session.close();
  }
}

/** Imports into `folder`, and reads the session file back with all of its checks. */
export async function importFile(
  path: string,
  folder: string,
): Promise<Omit<WholeSession, "events"> & { events: RecordedEvent[] }> {
  const [made] = await asSessionFiles(
    await readImport({ paths: [path], version: "0.0.0", report }),
    folder,
    report,
  );
  const session = SessionFile.open(made!, true);
  try {
    const { meta, annotations, source } = session;
    return { meta, events: session.page(0, session.last), annotations, source };
  } finally {
    session.close();
  }
}
