/** The words for a put, get or delete and for its outcome. */
import { isRecord, text } from "../detail.ts";
import { labLane, type RecordedEvent } from "../event.ts";
import { fieldOf } from "../typed.ts";
import { valueText } from "../words.ts";

/** How the requests of one kind of node are read. */
export interface RequestReader {
  /** "write cart = milk", without the node. */
  readonly title: (asked: RecordedEvent) => string;
  readonly outcome: (reply: RecordedEvent) => string;
  /** `hadLoad`: the lab has started its load at some time before. */
  readonly isOfLoad: (asked: RecordedEvent, hadLoad: boolean) => boolean;
  /** Recognises the requests and faults of a demonstration that the lab has not announced. */
  readonly isOfDemonstration?: (event: RecordedEvent) => boolean;
}

const verbs: ReadonlyMap<string, string> = new Map([
  ["put", "write"],
  ["get", "read"],
]);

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

export function keyTitle(asked: RecordedEvent): string {
  const [op, options] = [opAsked(asked), asked.detail?.["options"]];
  const quorums = ["n", op === "get" ? "r" : "w"].flatMap((name) =>
    isRecord(options) && name in options ? `${name.toUpperCase()} ${valueText(options[name])}` : [],
  );
  const act = `${verbs.get(op) ?? op} ${assignmentOf(asked)}${conditionOf(asked)}`;
  const counting =
    isRecord(options) && "sloppy" in options ? [options["sloppy"] === true ? "sloppy" : "strict"] : [];
  return [act, ...(isStrongAsked(asked) ? ["strong"] : [...quorums, ...counting])].join(", ");
}

/** Undefined unless the reply lists what was read. An import may list numbers. */
export function valuesRead({ detail }: RecordedEvent): string[] | undefined {
  const values = detail?.["values"] ?? detail?.["digests"];
  return Array.isArray(values) ? values.map(String) : undefined;
}

export function keyOutcome(reply: RecordedEvent): string {
  if (fieldOf(reply, "ok") !== true) {
    const error = fieldOf(reply, "error") ?? "failed";
    return error === "quorum_not_met" ? "no quorum" : error.replaceAll("_", " ");
  }
  const values = valuesRead(reply)?.map(visible);
  if (values === undefined) return "ok";
  return values.length > 1 ? `${values.length} siblings: ${values.join(" | ")}` : (values[0] ?? "nothing");
}
