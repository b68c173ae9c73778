/** The messages and the outcome of a comparison, in words. */
import { mendDuring } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import {
  type MerkleExchange,
  type ExchangeMessage,
  foundIn,
  wasReceived,
} from "../../../../shared/kinds/store/trace/exchange.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { describeCarrier } from "../../../../shared/kinds/store/trace/replicas/carriers.ts";
import { bytesText, plural } from "../../../base/format.ts";

export function describeMessage(exchange: MerkleExchange, message: ExchangeMessage): string {
  const { from, lost } = message;
  const sentence = describeContent(message);
  if (wasReceived(exchange, message)) return sentence;
  const what = from === exchange.asker ? sentence : `${from} answers.`;
  return `${what} ${lost === null ? "The message did not arrive in time." : "The message was lost."}`;
}

function describeContent({ kind, from, to, hashes: count, send }: ExchangeMessage): string {
  const { level = 0 } = detailOf(send, "COMPARE", "COMPARED");
  const keys = detailOf(send, "REPAIR", "REPAIRED").keys?.length ?? 0;
  switch (kind) {
    case "COMPARE":
      if (level === 0) return `${from} sends ${to} one hash over all the keys both own.`;
      if (level === 1) return `${from} sends the root hash of each range, ${plural(count, "range")}.`;
      return `${from} opens what differs: ${plural(count, "hash", "hashes")} of level ${level}.`;
    case "COMPARED":
      if (count === 0 && level === 0) return `${from} answers: its hash is the same, so no key differs.`;
      if (count === 0) return `${from} answers: these hashes are the same now.`;
      if (level === 0) return `${from} answers: its hash is different, so some key differs.`;
      return `${from} answers: ${count === 1 ? "1 differs" : `${count} differ`}, the others are equal and stay closed.`;
    case "COMPARE_KEYS":
      return detailOf(send, "COMPARE_KEYS").again === true
        ? `${from} waited for writes on their way and asks again about ${plural(count, "key")}.`
        : `${from} sends the digests of ${plural(count, "key")} under the leaves that differ.`;
    case "COMPARED_KEYS":
      return count === 0
        ? `${from} answers: these keys are equal now.`
        : `${from} answers: ${plural(count, "key")} ${count === 1 ? "differs" : "differ"}.`;
    case "REPAIR":
      return `${from} sends its versions of ${plural(keys, "key")}; ${to} merges them.`;
    case "REPAIRED":
      return keys === 0
        ? `${from} has merged and stored them.`
        : `${from} has merged them, and sends back ${plural(keys, "key")} of which it knew more.`;
    case "DECLINE":
      if (detailOf(send, "DECLINE").reason === "durability")
        return `${from} declines: its log is less durable than that of ${to}.`;
      return `${from} declines: the two see different rings, so their trees cannot be compared yet.`;
    case "OFFER":
      return `${from} offers keys that it holds and ${to} owns.`;
    case "WANTED":
      return `${from} asks for those of which it lacks a write.`;
    default:
      return `${from} sends ${kind} to ${to}.`;
  }
}

export function describeOutcome(eventLog: EventLog, exchange: MerkleExchange): string {
  const { ended } = exchange;
  if (ended === null) return "under way";
  if (ended.outcome === "repaired") return `${plural(ended.repaired, "key")} repaired`;
  if (ended.outcome !== "equal" || !foundIn(exchange)) return ended.outcome;
  const mend = mendDuring(eventLog, exchange);
  return mend === null ? "a write was under way" : `repaired meanwhile by ${describeCarrier(mend.by)}`;
}

/** The bytes of a comparison, and what it saved if it saved anything. */
export function describeCost(bytes: number, everything: number): string {
  if (bytes >= everything) return bytesText(bytes);
  const share = (bytes / everything) * 100;
  const percent = share >= 10 ? share.toFixed(0) : share >= 0.1 ? share.toFixed(1) : share.toPrecision(1);
  return `${bytesText(bytes)} instead of ${bytesText(everything)} for all keys (${percent} %)`;
}

export const signs = { equal: "=", differs: "≠", open: "?", unknown: "?" } as const;
