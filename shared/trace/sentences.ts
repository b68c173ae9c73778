/** Describes each event in one sentence, for reading and for screen readers. */
import { cutSentence } from "./store/cuts.ts";
import { number, text, texts } from "./detail.ts";
import type { RecordedEvent } from "./event.ts";
import { listed } from "../text/listed.ts";
import type { History } from "./history.ts";
import { isWritten } from "./imported.ts";
import { labSentence } from "./lab-sentences.ts";
import { isSimulatedLab } from "./simulated.ts";
import { duration } from "../text/time.ts";
import { raftMeaning, raftSentence } from "./store/raft/sentences.ts";
import { isSketched, sketchSentence } from "./sketched.ts";
import { versionAt } from "./describe-version.ts";
import { writtenSentence } from "./written.ts";

export { stepText } from "./lab-sentences.ts";

export function sentenceOf(event: RecordedEvent, history: History): string {
  if (isSketched(history)) return sketchSentence(event, history);
  if (isWritten(event)) return writtenSentence(event, history);
  if (event.op === "lab") return labSentence(event, isSimulatedLab(history));
  const about = event.key === undefined ? "" : ` for key ${event.key}`;
  const peer = event.peer ?? "a node not yet known";
  const explained = (sentence: string) => `${sentence} ${raftMeaning(event) ?? ""}`.trimEnd();
  switch (event.type) {
    case "send":
      return explained(`${event.node} sent ${event.name}${about} to ${peer}${fateOf(event, history)}.`);
    case "receive":
      return explained(
        `${event.node} received ${event.name}${about} from ${peer}${latencyOf(event, history)}.`,
      );
    case "lost":
      return `${event.name}${about} from ${event.node} to ${peer} was lost: ${reasonOf(event)}.`;
    case "local":
      return raftSentence(event) ?? localSentence(event, history);
    default:
      return event.type satisfies never;
  }
}

export function reasonOf(event: RecordedEvent): string {
  const reason = text(event.detail?.["reason"]);
  if (reason === "blocked") return "the link was cut";
  if (reason === "loss") return "the link drops a share of its messages";
  if (reason === "rule") return "a message rule dropped it";
  if (reason === "unreachable") return "nobody answered at the other end";
  return reason ?? "for a reason nobody recorded";
}

function fateOf(send: RecordedEvent, history: History): string {
  if (send.message === undefined) return "";
  const receives = history.receives(send.message);
  if (receives.length > 1) return `, which arrived ${receives.length} times`;
  if (receives.length === 1) return "";
  const lost = history.lost(send.message);
  return lost === undefined ? ", and no arrival is recorded" : `, but it was lost: ${reasonOf(lost)}`;
}

function latencyOf(receive: RecordedEvent, history: History): string {
  const send = receive.message === undefined ? undefined : history.send(receive.message);
  return send === undefined ? "" : `, ${duration(receive.at - send.at)} after it was sent`;
}

function localSentence(event: RecordedEvent, history: History): string {
  const { node, key, op, detail } = event;
  const version = (field: string) => versionAt(history, event, text(detail?.[field]));
  switch (event.name) {
    case "start":
      return `${node} started${clockNote(text(detail?.["clock"]))}.`;
    case "recovered":
      return `${node} read what it knew from its disk in ${duration(number(detail?.["ms"]) ?? 0)}. ${texts(detail?.["lines"]).join(" ")}`.trim();
    case "reducer":
      return `${node} carried out a call of ${text(detail?.["module"]) ?? "?"}.${text(detail?.["reducer"]) ?? "?"}${callEnd(event)}.`;
    case "stop":
      return `${text(detail?.["failure"]) ?? `${node} stopped in good order.`} ${text(detail?.["voteWarning"]) ?? ""}`.trim();
    case "leave-progress":
      return `${node} is leaving: ${number(detail?.["unsent"]) ?? 0} of its ${number(detail?.["keys"]) ?? 0} keys are still to be handed over.`;
    case "request":
      return `A client asked ${node} to ${op} ${key ?? "a key"}${valueOf(event)}${coordinated(event)}.`;
    case "reply": {
      const values = valuesFound(event);
      if (values !== null) return `${node} answered the client: ${foundWords(key ?? "the key", values)}.`;
      if (detail?.["ok"] === true)
        return `${node} answered the client: ${op} ${key ?? ""} done${siblings(event)}.`;
      const error = text(detail?.["error"]);
      return `${node} answered the client: ${op} ${key ?? ""} failed${error === null ? "" : ` (${error.replaceAll("_", " ")})`}.`;
    }
    case "stored": {
      const stored = version("dot");
      return `${node} stored ${stored === null ? "a version of" : `${stored} for`} ${key ?? "a key"}${siblings(event)}.`;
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
    case "stranger":
      return `${node} refused a connection from ${text(detail?.["from"]) ?? "a stranger"}: ${text(detail?.["reason"]) ?? "no reason given"}.`;
    default:
      return `${node}: ${event.name}${key === undefined ? "" : ` ${key}`}.`;
  }
}

function callEnd({ detail }: RecordedEvent): string {
  if (detail?.["ok"] !== true) return `, which refused: ${text(detail?.["error"]) ?? "no reason given"}`;
  const changed = number(detail["changed"]) ?? 0;
  return `: ${changed === 1 ? "1 row" : `${changed} rows`} changed`;
}

function keysOf(event: RecordedEvent): string {
  const { length } = texts(event.detail?.["keys"]);
  return length === 1 ? `the key ${texts(event.detail?.["keys"])[0]!}` : `${length} keys`;
}

function exchangeEnd({ detail }: RecordedEvent): string {
  const outcome = text(detail?.["outcome"]) ?? "over";
  const { length } = texts(detail?.["keys"]);
  return outcome === "repaired" ? `${length === 1 ? "1 key" : `${length} keys`} repaired` : outcome;
}

const said = (event: RecordedEvent) => `“${text(event.detail?.["text"]) ?? "?"}”`;

function clockNote(clock: string | null): string {
  if (clock === "restored") return " with the clock it had stored";
  if (clock === "lost") return " without its clock: it will use stamps again that it has used before";
  return "";
}

function coordinated(event: RecordedEvent): string {
  if (event.detail?.["consistency"] === "strong") return ", with strong consistency";
  const coordinator = text(event.detail?.["coordinator"]);
  if (coordinator === null) return "";
  return coordinator === event.node ? ", which it coordinates itself" : `; ${coordinator} coordinates it`;
}

/** The values that a client read. Null for any other event, and when the trace does not contain them. */
export function valuesFound({ name, op, detail }: RecordedEvent): readonly string[] | null {
  const values = detail?.["values"];
  const isTold = name === "reply" && op === "get" && detail?.["ok"] === true && Array.isArray(values);
  return isTold ? values.map(String) : null;
}

function foundWords(key: string, values: readonly string[]): string {
  if (values.length === 0) return `there is no ${key}`;
  const quoted = listed(values.map((value) => `“${value}”`));
  return values.length === 1 ? `${key} is ${quoted}` : `${key} has ${values.length} values, ${quoted}`;
}

function valueOf({ op, detail }: RecordedEvent): string {
  const value = text(detail?.["value"]);
  return op === "put" && value !== null ? ` = “${value}”` : "";
}

function siblings(event: RecordedEvent): string {
  const count = number(event.detail?.["siblings"]);
  return count !== null && count > 1
    ? `, beside ${count - 1} concurrent ${count === 2 ? "one" : "ones"}`
    : "";
}
