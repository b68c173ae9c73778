/** Reads the proof of a session that is too long for the page. */
import type { LabConnection } from "../../../shared/contract/contract.ts";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import type { Explanation } from "../../../shared/explain/explanation.ts";
import { explainReported } from "../../../shared/explain/failure.ts";
import { storedExplanation } from "../../../shared/explain/stored.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { proofOf, reportsFailure } from "../../../shared/trace/proof.ts";

/** Number of events that are read at each end of the session, and on each side of a step. */
const reach = 100;

/** Null when the session has no proof, or cannot be read. */
export async function readProof(
  connection: LabConnection,
  { id: session, events: last }: SessionInfo,
): Promise<Explanation | null> {
  const around = async (id: number): Promise<readonly RecordedEvent[]> => {
    const page = { session, after: Math.max(0, id - reach), limit: reach * 2 };
    return (await connection.call("events.page", page).catch(() => null))?.events ?? [];
  };
  const report = (await around(last)).find(reportsFailure);
  if (report === undefined) return null;
  const stored = storedExplanation(report);
  const proof = proofOf(report.detail);
  if (stored !== null || proof === null) return stored;
  // An older recording only names the events of its proof. Its first events tell its kind and start its clock.
  const pages = await Promise.all([0, ...proof.steps.map(({ event }) => event)].map(around));
  const events = new Map(pages.flat().map((event) => [event.id, event]));
  return explainReported(EventLog.of([...events.values()].sort((a, b) => a.id - b.id)), report);
}
