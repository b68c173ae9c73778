/** A recorded put, get or delete: its parts, and its words in the outline and in pictures. */
import { isRecord, text } from "../../events/detail.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { fieldOf } from "../../events/typed.ts";
import { valueText } from "../words/words.ts";
import { formatRequest } from "../clients/operation-words.ts";

export const verbOf = (op: string): string => (op === "put" ? "write" : op === "get" ? "read" : op);

/** These take a node's "request", or the lab's event about a request that it has sent. */
export const nodeAsked = (asked: RecordedEvent): string =>
  asked.node === labLane ? (fieldOf(asked, "node") ?? "") : asked.node;
export const opAsked = (asked: RecordedEvent): string => fieldOf(asked, "op") ?? asked.op;
export const keyAsked = (asked: RecordedEvent): string | undefined => asked.key ?? fieldOf(asked, "key");
export const valueAsked = (asked: RecordedEvent): string | null =>
  text(fieldOf(asked, "value")) ?? fieldOf(asked, "digest") ?? null;
export const isStrongAsked = (asked: RecordedEvent): boolean =>
  asked.op === "consensus" || fieldOf(asked, "consistency") === "strong";

const visible = (value: string): string => (value.trim() === "" ? `“${value}”` : value);

/** "cart = milk", or only the key. */
export function assignmentOf(asked: RecordedEvent): string {
  const value = valueAsked(asked);
  return `${keyAsked(asked) ?? "a key"}${value === null ? "" : ` = ${visible(value)}`}`;
}

/** " if it is absent". Empty unless the request is a compare-and-set. */
export function conditionOf(asked: RecordedEvent): string {
  const { value, version } = fieldOf(asked, "if") ?? {};
  if (value === null || version === 0) return " if it is absent";
  if (value !== undefined) return ` if it is ${valueText(value)}`;
  return version === undefined ? "" : ` if it has version ${valueText(version)}`;
}

/** "write cart = milk", or with a client "client 2 writes cart = milk". */
export function keyTitle(asked: RecordedEvent, client?: string): string {
  const [op, options] = [opAsked(asked), asked.detail?.["options"]];
  const quorums = ["n", op === "get" ? "r" : "w"].flatMap((name) =>
    isRecord(options) && name in options ? `${name.toUpperCase()} ${valueText(options[name])}` : [],
  );
  const f = client === undefined ? verbOf(op) : `${client} ${verbOf(op)}s`;
  const request = { f, key: keyAsked(asked) ?? "a key", input: valueAsked(asked) ?? undefined };
  const act = formatRequest(request, { key: String, value: visible, isCompact: true }) + conditionOf(asked);
  const counting =
    isRecord(options) && "sloppy" in options ? [options["sloppy"] === true ? "sloppy" : "strict"] : [];
  const causal = isRecord(options) && options["consistency"] === "causal" ? ["causal"] : [];
  return [act, ...(isStrongAsked(asked) ? ["strong"] : [...causal, ...quorums, ...counting])].join(", ");
}

/** The title of a request of any kind, from the lab's event about it. */
export function sentTitle(note: RecordedEvent, client?: string): string {
  const [type, key] = [fieldOf(note, "type"), keyAsked(note)];
  if (type === undefined) return keyTitle(note, client);
  return key === undefined ? type : `${type} ${key}`;
}

/** Undefined unless the reply lists what was read. An import may list numbers. */
export function valuesRead({ name, op, detail }: RecordedEvent): string[] | undefined {
  if (name !== "reply" || op !== "get" || detail?.["ok"] !== true) return undefined;
  const values = detail["values"] ?? detail["digests"];
  return Array.isArray(values) ? values.map(String) : undefined;
}

const errors: ReadonlyMap<string, string> = new Map([
  ["timeout", "timed out"],
  ["quorum_not_met", "no quorum"],
]);

export const describeRefusal = (error: string): string => errors.get(error) ?? error.replaceAll("_", " ");

const describeSiblings = (values: readonly string[]): string =>
  (values.length > 1 ? `${values.length} siblings: ` : "") + values.map(visible).join(" | ");

/** What the client was told. `describeValues` gets the values of a read that has found some. */
export function keyOutcome(reply: RecordedEvent, describeValues = describeSiblings): string {
  if (fieldOf(reply, "ok") !== true) return describeRefusal(fieldOf(reply, "error") ?? "failed");
  const values = valuesRead(reply);
  if (values === undefined) return "ok";
  return values.length === 0 ? "nothing" : describeValues(values);
}
