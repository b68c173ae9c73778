/** The steps of a crash, a storm or a failed request: what its node got, sent and printed in that time. */
import type { Failure } from "../../../explain/failure.types.ts";
import { foldSteps } from "../../../explain/steps/fold.ts";
import { gatherSteps } from "../../../explain/steps/list.ts";
import type { Candidate, StepSource } from "../../../explain/steps/source.ts";
import type { StepList } from "../../../explain/steps/types.ts";
import { listed } from "../../../text/listed.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isOfClient, type RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { bodyTextOf } from "./atoms.ts";
import { describeBody, describeReply, parseBody, programSteps } from "./steps.ts";
import { describeValue } from "../../../explain/steps/words.ts";

/** It shows the body, since the set-up and a malformed reply are not in the history. */
function clientStep(event: RecordedEvent): Candidate {
  const { id, node, request, name } = event;
  const client = fieldOf(event, "client");
  const common = {
    kind: "operation",
    events: [id],
    lane: node,
    touches: true,
    group: `request ${request}`,
  } as const;
  if (bodyTextOf(event) === null && name === "reply")
    return { ...common, text: `${client} gives up`, answer: "no answer" };
  if (name === "reply") {
    const type = describeValue(parseBody(event)["type"] ?? "reply");
    return { ...common, text: `sends ${type} to ${client}`, answer: describeReply(event) };
  }
  const fields = describeBody(event);
  return {
    ...common,
    text: `gets ${detailOf(event, "request").type} from ${client}`,
    ...(fields !== "" && { fields }),
  };
}

const withClients: StepSource = (eventLog, scope) => [
  ...scope.events.filter(({ type, name }) => type === "local" && isOfClient(name)).map(clientStep),
  ...programSteps(eventLog, scope),
];

/** Null for an invalid history, which has the general rule, and for a proof that an older version has stored. */
export function listBreakdown(
  eventLog: EventLog,
  { stored, refuted, history, proof }: Failure,
): StepList | null {
  const named = eventLog.withIds(proof);
  if (stored === undefined || refuted !== undefined || history === undefined || named.length === 0)
    return null;
  const wrong = stored.steps.find(({ role }) => role === "wrong")?.event;
  const span = {
    topic: { keys: [], elements: [] },
    from: named[0]!.at,
    to: named.at(-1)!.at,
    operations: [],
  };
  const steps = gatherSteps(eventLog, span, withClients).map((step): Candidate => {
    const { kind, lane, arrow, events } = step;
    const isAtNode = stored.nodes.some((node) => node === lane || node === arrow?.to);
    const touches = isAtNode || kind === "fault" || arrow?.lost !== undefined;
    return { ...step, touches, ...(events[0] === wrong && { verdict: "wrong" }) };
  });
  const rule = `These are the steps of ${listed(stored.nodes)} in the time of the failure, with the faults and lost messages.`;
  return foldSteps(eventLog, rule, steps, { landmarks: new Set(proof) });
}
