/** Describes each of the store's own events in one sentence. */
import { describeStart } from "./start-decision.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { siblingsNote, describeVersion } from "../../../trace/keys/describe-version.ts";
import { text } from "../../../events/detail.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { eventsOfKey, eventsOfRequest } from "../../../trace/search/subjects.ts";
import { cutSentence } from "./cuts.ts";
import { raftMeaning, raftSentence } from "./raft/sentences.ts";
import { type DetailOf, detailOf, typed } from "../../../events/typed.ts";
import { actorLabel } from "../../../trace/keys/actor-labels.ts";

/** For a message, it says what the message means. Null for an event that needs no sentence of its own. */
export const storeSentence = (event: RecordedEvent, eventLog: EventLog): string | null =>
  event.type === "local" ? (raftSentence(event) ?? localSentence(event, eventLog)) : raftMeaning(event);

function localSentence(event: RecordedEvent, eventLog: EventLog): string | null {
  const { node, key } = event;
  const { name, detail } = typed(event);
  const version = (dot: string | undefined) => versionAt(eventLog, event, dot);
  switch (name) {
    case "reducer":
      return `${node} carried out a call of ${detail.module ?? "?"}.${detail.reducer ?? "?"}${callEnd(detail)}.`;
    case "leave-progress":
      return `${node} is leaving: ${detail.unsent ?? 0} of its ${detail.keys ?? 0} keys are still to be transferred.`;
    case "stored": {
      const stored = version(detail.dot);
      return `${node} stored ${stored === null ? "a version of" : `${stored} for`} ${key ?? "a key"}${siblingsNote(event)}.`;
    }
    case "conflict": {
      const dots = detail.dots ?? [];
      const values = dots.flatMap((dot) => versionAt(eventLog, event, dot) ?? []);
      const named = values.length > 0 && values.length === dots.length ? `: ${listed(values)}` : "";
      return `${node} now holds ${dots.length || "several"} concurrent versions of ${key ?? "a key"}${named}.`;
    }
    case "discarded": {
      const { value } = detail;
      return `${node} discarded ${value === undefined ? (version(detail.dot) ?? "a version") : `“${value}”`} of ${key ?? "a key"}: it lost to ${version(detail.by) ?? "another"} under last write wins.`;
    }
    case "overtaken":
      return `${node} dropped versions of ${key ?? "a key"} that had been replaced elsewhere.`;
    case "hints-passed":
      return `${node} is leaving, and passed to ${detail.to ?? "another node"} the hints for ${keysOf(detail)} that it had kept for ${detail.target ?? "an owner"}.`;
    case "tree-mismatch":
      return `${node} builds its Merkle trees again: they did not match the stored data of ${keysOf(detail)}.`;
    case "repeated":
      return `${node} had executed this request before, with the same idempotency token, and did not repeat it.`;
    case "hint-kept":
      return `${node} keeps a write of ${key ?? "a key"} as a hint for ${detail.target ?? "an owner"}, which it cannot reach.`;
    case "hints-delivered":
      return `${node} delivered its hints for ${keysOf(detail)} to ${detail.target ?? "an owner"}.`;
    case "hints-dropped":
      return `${node} dropped the hints for ${keysOf(detail)} that it had kept for ${detail.target ?? "an owner"}: ${detail.reason ?? "no reason given"}.`;
    case "handover":
      return `${node} took over ${keysOf(detail)} from ${detail.from ?? "another node"}.`;
    case "exchange":
      return `${node} began to compare its keys with those of ${detail.peer ?? "another node"}.`;
    case "exchange-ended":
      return `${node} has compared its keys with ${detail.peer ?? "another node"}: ${exchangeEnd(detail)}.`;
    case "move":
      return `The ring changes for ${detail.about ?? "a node"} (${detail.kind ?? "a change"}): ${node} ${detail.phase === "given up" ? "has abandoned the change" : `is ${detail.phase ?? "taking part"}`}.`;
    case "reaped":
      return `${node} purged the tombstones of ${keysOf(detail)}: every member had agreed.`;
    case "cleaned-up":
      return `${node} cleaned up ${keysOf(detail)}: it is not an owner, and all owners have confirmed their replicas.`;
    case "new-actor":
      return `${node} writes as ${actorLabel(eventLog, detail.name ?? "a new actor")} for keys where a cleanup may have removed its own earlier writes.`;
    case "pruned":
      return `${node} pruned ${(detail.nodes ?? []).join(", ")} from its clocks: they left permanently.`;
    case "may-be-lost":
      return `The ring continues without ${(detail.nodes ?? []).join(" and ")}: writes that no other node stored are lost.`;
    case "start-decision":
      return describeStart(detail, node);
    case "old-data":
      return `${node} was away for longer than tombstones are kept: its ${detail.keys ?? 0} old keys are ${detail.became ?? "set aside"}.`;
    case "renamed":
      return `${node} had lost its state, so its write of ${key ?? "a key"} has a new actor name.`;
    case "member":
      return `${node} now believes ${detail.about ?? "a node"} is ${detail.status ?? "changed"} (incarnation ${detail.incarnation ?? 0}).`;
    case "refute":
      return `${node} refuted that it is ${detail.was ?? "dead"}, and raised its incarnation to ${detail.incarnation ?? 0}.`;
    case "event":
      return `${node} recorded a local event: ${said(detail)}.`;
    case "broadcast":
      return `${node} broadcast ${said(detail)} (${detail.order ?? "in some order"}).`;
    case "held":
      return `${node} has received ${said(detail)} and holds it back: it waits for ${detail.waitsFor ?? "another"}.`;
    case "delivered":
      return `${node} delivered ${said(detail)} of ${detail.origin ?? "another"}.`;
    case "minted":
      return `${node} gave out the number ${detail.id ?? "?"}.`;
    case "snapshot-cut":
      return cutSentence(event);
    case "ordered":
      return `${node} was told to ${detail.action === "recover" ? "recover the Raft groups" : "start an election"}.`;
    default:
      return null;
  }
}

const callEnd = ({ ok, error = "no reason given", changed = 0 }: DetailOf<"reducer">): string =>
  ok === true ? `: ${plural(changed, "row")} changed` : `, which refused: ${error}`;

const keysOf = ({ keys = [] }: { readonly keys?: readonly string[] }): string =>
  keys.length === 1 ? `the key ${keys[0]!}` : `${keys.length} keys`;

const exchangeEnd = ({ outcome, keys = [] }: DetailOf<"exchange-ended">): string =>
  outcome === "repaired"
    ? `${plural(keys.length, "key")} repaired`
    : outcome === "given up"
      ? "abandoned"
      : (outcome ?? "over");

const said = (detail: { readonly text?: string }) => `“${detail.text ?? "?"}”`;

/** A busy key has very many events, and a table asks for each of its rows. */
const searchedMax = 2_000;

/** The version with this dot, which `event` speaks of. Null when its write is not among the recent events of the key. */
function versionAt(eventLog: EventLog, event: RecordedEvent, dot: string | undefined): string | null {
  if (event.key === undefined || dot === undefined) return null;
  const events = eventsOfKey(eventLog, event.key);
  const end = lowerBound(events, ({ at }) => at <= event.at);
  for (let index = end - 1; index >= Math.max(0, end - searchedMax); index--) {
    const { node, request } = events[index]!;
    if (detailOf(events[index], "stored").dot !== dot || request === undefined) continue;
    // Only at its writer is a version stored for the request that made it.
    if (!dot.startsWith(`${node}:`) && !dot.startsWith(`${node}._`)) continue;
    const asked = eventsOfRequest(eventLog, request).find((each) => each.name === "request");
    if (asked?.op === "put" || asked?.op === "delete")
      return describeVersion({ op: asked.op, value: text(detailOf(asked, "request").value), node });
  }
  return null;
}
