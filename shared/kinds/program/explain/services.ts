/** Tells of the two usual mistakes with a key-value service: trusting a stale read, and writing back after a read. */
import { inShort } from "../../../checks/value.ts";
import type { Account } from "./account.ts";
import { isStale, type Overwrite, type ServiceCall, valueOf } from "./ledger.ts";
import { type Entry, mentions } from "./mentions.ts";

const valueLengthMax = 24;

/** The value of a call, if it is short enough for a sentence. */
function shortValue(call: ServiceCall): string | null {
  const value = valueOf(call);
  const text = value === undefined ? null : value === null ? "nothing" : inShort(value, valueLengthMax);
  return text?.endsWith("…") ? null : text;
}

/** `key "sum" of seq-kv`. */
export const placeOf = ({ key, service }: ServiceCall): string =>
  `key ${/^-?\d+$/.test(key) ? key : inShort(key, 40)} of ${service}`;

/** Shows a read by its answer, and a change by its request. */
export function showCall(account: Account, call: ServiceCall, remark = ""): void {
  const value = shortValue(call);
  const label = `${call.type}${value === null ? "" : ` ${value}`}${remark}`;
  if (call.type === "read") account.show(call.answer, "hop", label);
  else account.show(call.request, "hop", label, call.isChange ? (value ?? undefined) : undefined);
}

/** "n0 changed it to 7 at 4.213 s". */
export function changeOf(account: Account, change: ServiceCall, what: string): string {
  const value = shortValue(change);
  showCall(account, change);
  return `${change.node} changed ${what}${value === null ? "" : ` to ${value}`} at ${account.time(change.answer)}`;
}

const readOf = (account: Account, read: ServiceCall): string => {
  const value = shortValue(read);
  return `${read.node} read ${value === null ? "" : `${value} from `}${placeOf(read)} at ${account.time(read.answer)}`;
};

export function tellStale(account: Account, read: ServiceCall): void {
  showCall(account, read);
  account.note(read.answer, `${read.service} gave an old value`);
  account.say(
    `${readOf(account, read)}, although ${changeOf(account, read.previous!, "it").replace(" changed", " had changed")}.`,
    read.service === "seq-kv"
      ? "seq-kv may answer a node with an old state until that node changes something there, and a cas to the same value changes nothing. Maelstrom's seq-kv does the same, so some runs pass by luck. Write a new value to any key before the read."
      : "lww-kv may answer from a replica that lacks a write: read again later, or use lin-kv.",
  );
}

/** `entry`: what a client had written. It names the lost change when the stored value is too long for a sentence. */
export function tellOverwrite(
  account: Account,
  { read, lost, write }: Overwrite,
  entry: Entry | null = null,
): void {
  const own =
    entry !== null && shortValue(lost) === null && mentions(lost.request, entry)
      ? inShort(entry.value)
      : null;
  if (own !== null) account.show(lost.request, "hop", `${lost.type} with ${own}`, own);
  const wasStale = read.previous === lost && isStale(account.evidence, read);
  const value = shortValue(write);
  const without = (call: ServiceCall) =>
    own !== null &&
    shortValue(call) === null &&
    valueOf(call) !== undefined &&
    !mentions(call.type === "read" ? call.answer : call.request, entry!)
      ? ` without ${own}`
      : "";
  showCall(account, read, `${without(read)}${wasStale ? ", stale" : ""}`);
  account.show(
    write.request,
    "wrong",
    `write${value === null ? without(write) : ` ${value}`}`,
    value ?? (own === null ? undefined : `no ${own}`),
  );
  account.note(write.request, `overwrites ${own ?? shortValue(lost) ?? "a change"} unseen`);
  const change = `${changeOf(account, lost, "it")}${own === null ? "" : `, to store ${own}`}`;
  account.say(
    ...(wasStale
      ? [`${readOf(account, read)}. That was stale: ${change.replace(" changed", " had changed")}.`]
      : [
          `${readOf(account, read)}.`,
          `Then ${change}${lost.node === read.node ? ", for another request" : ""}.`,
        ]),
    `${write.node} did not see that, and wrote ${value === null ? "" : `${value} `}over it at ${account.time(write.answer)}.`,
    "Use cas instead of write, and read again when it fails.",
  );
}
