/** The store's messages when they are delivered by hand. Each that can carry data is listed. */
import { liveValues } from "../../../clock/dotted.ts";
import type { HandKind, Handling } from "../../../lab/hand/types.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { tracedValue } from "../../../events/traced-value.ts";
import { isPartMessage } from "../cluster-snapshots/cutter.ts";
import { aboutMessage, sentDetail } from "../replica/describe.ts";
import type { MessageBody } from "../replica/types.ts";
import { valuesShown } from "../replication/shown.ts";
import { storeMessageStyles } from "../story/messages.ts";
import type { Proposal } from "../strong/operations.ts";
import { isStrongMessage } from "../strong/types.ts";

/** Besides the messages of membership and of the ring. */
const background = new Set<MessageBody["kind"]>([
  "HEARTBEAT",
  "HEARTBEAT_ACK",
  "RAFT_HELLO",
  "COMPARE",
  "COMPARED",
  "COMPARE_KEYS",
  "COMPARED_KEYS",
  "DECLINE",
  "OFFER",
  "WANTED",
  "HANDOVER_DONE",
  "HANDOVER_DONE_ACK",
  "REAP_ASK",
  "REAP_ANSWER",
  "REAP",
  "PRUNE_ASK",
  "PRUNE_ANSWER",
  "PRUNE",
]);

function laneOf(body: MessageBody): Handling["lane"] {
  // Hosts ask each other with these, and wait in their own time.
  if (isPartMessage(body)) return "direct";
  return background.has(body.kind) || aboutMessage(body).op === "membership" ? "background" : "listed";
}

/** The words of its arrow in the timeline. */
function wordsOf(body: MessageBody): string {
  if (body.kind === "REPLICATE" && body.hintFor !== undefined) return `hint for ${body.hintFor}`;
  const { words, label, errand } = storeMessageStyles[body.kind] ?? {};
  const send = {
    type: "send",
    name: body.kind,
    ...aboutMessage(body),
    detail: sentDetail(body),
  } as RecordedEvent;
  return words?.(send) ?? label?.(send) ?? errand ?? body.kind.toLowerCase().replaceAll("_", " ");
}

function written(proposals: readonly (Proposal | undefined)[]): readonly string[] | undefined {
  const write = proposals.length === 1 ? proposals[0]?.write : undefined;
  if (write?.kind === "put") return [write.value];
  return write?.kind === "delete" ? [] : undefined;
}

function valuesOf(body: MessageBody): readonly string[] | undefined {
  switch (body.kind) {
    case "REPLICATE":
    case "READ_REPLY":
      return liveValues(body.state);
    case "FORWARD":
      return body.request.op === "get" ? undefined : [body.request.value ?? []].flat();
    case "FORWARD_REPLY":
      return body.op === "get" && body.outcome.ok ? valuesShown(body.outcome.result) : undefined;
    case "APPEND":
      return written(body.entries.map(({ command }) => command));
    case "PROPOSE":
      return written(body.proposals.map(([, proposal]) => proposal));
    default:
      return undefined;
  }
}

export const storeHand: HandKind<MessageBody> = {
  describe: aboutMessage,
  replies: ["reply", "raft-reply"],
  handlingOf(body) {
    const values = valuesOf(body)?.map(tracedValue);
    return {
      lane: laneOf(body),
      words: wordsOf(body),
      ...(values !== undefined && { values }),
      ...(isStrongMessage(body) && body.kind !== "RAFT_HELLO" && { queue: `group ${body.group}` }),
    };
  },
};
