/** Describes each of the store's own events in one sentence. */
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { siblingsNote, describeVersion } from "../../../trace/describe-version.ts";
import { number, text, texts } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type History, lowerBound } from "../../../trace/history.ts";
import { eventsOfKey, eventsOfRequest } from "../../../trace/subjects.ts";
import { cutSentence } from "./cuts.ts";
import { raftMeaning, raftSentence } from "./raft/sentences.ts";

/** For a message, it says what the message means. Null for an event that needs no sentence of its own. */
export const storeSentence = (event: RecordedEvent, history: History): string | null =>
  event.type === "local" ? (raftSentence(event) ?? localSentence(event, history)) : raftMeaning(event);

function localSentence(event: RecordedEvent, history: History): string | null {
  const { node, key, detail } = event;
  const version = (field: string) => versionAt(history, event, text(detail?.[field]));
  switch (event.name) {
    case "reducer":
      return `${node} carried out a call of ${text(detail?.["module"]) ?? "?"}.${text(detail?.["reducer"]) ?? "?"}${callEnd(event)}.`;
    case "leave-progress":
      return `${node} is leaving: ${number(detail?.["unsent"]) ?? 0} of its ${number(detail?.["keys"]) ?? 0} keys are still to be handed over.`;
    case "stored": {
      const stored = version("dot");
      return `${node} stored ${stored === null ? "a version of" : `${stored} for`} ${key ?? "a key"}${siblingsNote(event)}.`;
    }
    case "conflict": {
      const dots = texts(detail?.["dots"]);
      const values = dots.flatMap((dot) => versionAt(history, event, dot) ?? []);
      const named = values.length > 0 && values.length === dots.length ? `: ${listed(values)}` : "";
      return `${node} now holds ${dots.length || "several"} concurrent versions of ${key ?? "a key"}${named}.`;
    }
    case "discarded": {
      const value = text(detail?.["value"]);
      return `${node} threw away ${value === null ? (version("dot") ?? "a version") : `“${value}”`} of ${key ?? "a key"}: it lost to ${version("by") ?? "another"} under last write wins.`;
    }
    case "overtaken":
      return `${node} dropped versions of ${key ?? "a key"} that had been replaced elsewhere.`;
    case "hints-passed":
      return `${node} leaves, and gave ${text(detail?.["to"]) ?? "another node"} ${keysOf(event)} that it had kept for ${text(detail?.["target"]) ?? "an owner"}.`;
    case "tree-mismatch":
      return `${node} builds its Merkle trees again: they did not match the stored data of ${keysOf(event)}.`;
    case "repeated":
      return `${node} had carried out this request before, under the same token, and did not repeat it.`;
    case "hint-kept":
      return `${node} keeps a write of ${key ?? "a key"} for ${text(detail?.["target"]) ?? "an owner"}, which it cannot reach.`;
    case "hints-delivered":
      return `${node} brought ${text(detail?.["target"]) ?? "an owner"} ${keysOf(event)} that it had kept for it.`;
    case "hints-dropped":
      return `${node} gave up ${keysOf(event)} kept for ${text(detail?.["target"]) ?? "an owner"}: ${text(detail?.["reason"]) ?? "no reason given"}.`;
    case "handover":
      return `${node} took over ${keysOf(event)} from ${text(detail?.["from"]) ?? "another node"}.`;
    case "exchange":
      return `${node} began to compare its keys with those of ${text(detail?.["peer"]) ?? "another node"}.`;
    case "exchange-ended":
      return `${node} has compared its keys with ${text(detail?.["peer"]) ?? "another node"}: ${exchangeEnd(event)}.`;
    case "move":
      return `The ring moves for ${text(detail?.["about"]) ?? "a node"} (${text(detail?.["kind"]) ?? "a change"}): ${node} is ${text(detail?.["phase"]) ?? "on the way"}.`;
    case "reaped":
      return `${node} forgot the tombstones of ${keysOf(event)}: every member had agreed.`;
    case "pruned":
      return `${node} took ${texts(detail?.["nodes"]).join(", ")} out of its clocks: they left for good.`;
    case "may-be-lost":
      return `The ring goes on without ${texts(detail?.["nodes"]).join(" and ")}: writes that only they had are lost.`;
    case "old-data":
      return `${node} was away for longer than deletions are remembered: its ${number(detail?.["keys"]) ?? 0} old keys are ${text(detail?.["became"]) ?? "set aside"}.`;
    case "renamed":
      return `${node} had lost its memory, so its write of ${key ?? "a key"} counts as one of a new writer.`;
    case "member":
      return `${node} now believes ${text(detail?.["about"]) ?? "a node"} is ${text(detail?.["status"]) ?? "changed"} (incarnation ${number(detail?.["incarnation"]) ?? 0}).`;
    case "refute":
      return `${node} heard itself called ${text(detail?.["was"]) ?? "dead"} and raised its incarnation to ${number(detail?.["incarnation"]) ?? 0}.`;
    case "event":
      return `${node} did something by itself: ${said(event)}.`;
    case "broadcast":
      return `${node} broadcast ${said(event)} (${text(detail?.["order"]) ?? "in some order"}).`;
    case "held":
      return `${node} has received ${said(event)} and holds it back: it waits for ${text(detail?.["waitsFor"]) ?? "another"}.`;
    case "delivered":
      return `${node} delivered ${said(event)} of ${text(detail?.["origin"]) ?? "another"}.`;
    case "minted":
      return `${node} gave out the number ${text(detail?.["id"]) ?? "?"}.`;
    case "snapshot-cut":
      return cutSentence(event);
    case "ordered":
      return `${node} was told to ${detail?.["action"] === "recover" ? "recover the Raft groups" : "start an election"}.`;
    default:
      return null;
  }
}

function callEnd({ detail }: RecordedEvent): string {
  if (detail?.["ok"] !== true) return `, which refused: ${text(detail?.["error"]) ?? "no reason given"}`;
  return `: ${plural(number(detail["changed"]) ?? 0, "row")} changed`;
}

function keysOf(event: RecordedEvent): string {
  const { length } = texts(event.detail?.["keys"]);
  return length === 1 ? `the key ${texts(event.detail?.["keys"])[0]!}` : `${length} keys`;
}

function exchangeEnd({ detail }: RecordedEvent): string {
  const outcome = text(detail?.["outcome"]) ?? "over";
  const { length } = texts(detail?.["keys"]);
  return outcome === "repaired" ? `${plural(length, "key")} repaired` : outcome;
}

const said = (event: RecordedEvent) => `“${text(event.detail?.["text"]) ?? "?"}”`;

/** A busy key has very many events, and a table asks for each of its rows. */
const searchedMax = 2_000;

/** The version with this dot, which `event` speaks of. Null when its write is not among the recent events of the key. */
function versionAt(history: History, event: RecordedEvent, dot: string | null): string | null {
  if (event.key === undefined || dot === null) return null;
  const events = eventsOfKey(history, event.key);
  const end = lowerBound(events, ({ at }) => at <= event.at);
  for (let index = end - 1; index >= Math.max(0, end - searchedMax); index--) {
    const { name, node, detail, request } = events[index]!;
    if (name !== "stored" || detail?.["dot"] !== dot || request === undefined) continue;
    // Only at its writer is a version stored for the request that made it.
    if (!dot.startsWith(`${node}:`) && !dot.startsWith(`${node}._`)) continue;
    const asked = eventsOfRequest(history, request).find((each) => each.name === "request");
    if (asked?.op === "put" || asked?.op === "delete")
      return describeVersion({ op: asked.op, value: text(asked.detail?.["value"]), node });
  }
  return null;
}
