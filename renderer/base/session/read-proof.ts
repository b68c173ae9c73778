/** Reads the proof of a session that is too long for the page, with only the events that its picture needs. */
import type { LabConnection } from "../../../shared/contract/contract.ts";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import { labLane, type RecordedEvent } from "../../../shared/trace/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { isBlindSpot } from "../../../shared/trace/outside.ts";
import { isProof, type Proof, proofOf } from "../../../shared/trace/proof.ts";

const pageEvents = 10_000;
/** So many events around each step are kept, for what its node did in the same step. */
const reach = 100;

/** Null when the session has no proof, or cannot be read to its end. */
export async function readProof(
  connection: LabConnection,
  { id: session, events: last }: SessionInfo,
  hasStreams: boolean,
): Promise<{ readonly proof: Proof; readonly eventLog: EventLog } | null> {
  const page = async (after: number, limit: number): Promise<readonly RecordedEvent[]> =>
    (await connection.call("events.page", { session, after, limit }).catch(() => null))?.events ?? [];
  const proof = proofOf((await page(Math.max(0, last - reach), reach)).find(isProof)?.detail);
  if (proof === null) return null;
  const steps = (await Promise.all(proof.steps.map(({ event }) => page(event - 1, 1)))).flatMap(
    ([step]) => step ?? [],
  );
  const subjects = new Set<string | undefined>(
    steps.flatMap(({ message, request }) => message ?? request ?? []),
  );
  const [first, end] = [steps[0]!.id - reach, steps.at(-1)!.id];
  const isNeeded = (event: RecordedEvent) => {
    const { id, node, name, message, request } = event;
    return (
      node === labLane ||
      name === "start" ||
      name === "role" ||
      isBlindSpot(event) ||
      // In a stream, any bytes may have carried the write.
      (hasStreams && message !== undefined && first <= id && id <= end) ||
      subjects.has(message ?? request) ||
      steps.some((step) => step.node === node && Math.abs(step.id - id) <= reach)
    );
  };
  const eventLog = new EventLog();
  for (let after = 0; after < last;) {
    const events = await page(after, pageEvents);
    if (events.length === 0) return null;
    eventLog.append(events.filter(isNeeded));
    after = events.at(-1)!.id;
  }
  return { proof, eventLog };
}
