/** One entry of a log that has no messages, whether it was written as text, as logfmt or as JSON. */
import type { Detail, Json } from "../../../events/event.ts";
import { importDetail } from "../../../trace/imported/imported.ts";
import { attributeFields } from "../spans/details.ts";
import type { Stamp } from "../time.ts";
import { attributesOf } from "../traces/fields.ts";
import { type Field, isNothing, requestIdOf, roleOf, rolesIn, textOf } from "./fields.ts";

/** A word at the beginning of a line. Only all lines together tell whether it names a process. */
export interface Label {
  readonly name: string;
  /** With its brackets or its colon. */
  readonly written: string;
  /** Nothing sets it apart from the words behind it. */
  readonly isBare: boolean;
}

/** The text of its stamp is empty if it has no time. */
export interface LogLine extends Stamp {
  /** Without its time, level and label. */
  readonly words: string;
  readonly label: Label | undefined;
  readonly node: string | undefined;
  readonly service: string | undefined;
  readonly instance: string | undefined;
  readonly pid: string | undefined;
  /** It may have the id of a trace and that of a request. The best comes first. */
  readonly requests: readonly string[];
  /** As it was written. */
  readonly clock: Json | undefined;
  readonly detail: Detail;
}

/** Ids that stand in a text without a field of their own. */
const looseIds = [
  /\b(?:trace|correlation|request|req)[_ .-]?id"?\s?[:=]\s?["']?([\w-]+)/i,
  /\b(?:trace|correlation|request|req)(?:[_ -]?id)?(?:[:=] ?| #?(?=[\w-]{0,40}[a-z][\w-]*\d|#))([a-z_-]{0,40}\d[\w-]*)/i,
  /\b(req-[\w-]{0,40}\d[\w-]*)/,
  /\[([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{32})[\] ,-]/i,
];
const searchedCharsMax = 4_000;

function looseId(words: string): string[] {
  const head = words.slice(0, searchedCharsMax);
  const found = looseIds.values().flatMap((pattern) => pattern.exec(head)?.slice(1) ?? []);
  return found.take(1).toArray();
}

/** 50 and 60 are the numbers of pino and Bunyan. */
const failing = /^(e|f|err|error|ftl|fatal|severe|crit|critical|panic|emerg|alert|[56]0)$/i;

const named = (found: readonly Field[] | undefined) => found?.map(textOf).find((name) => name !== "-");

/** `words` are those that stand outside of the fields. */
export function lineOf(fields: Detail, place: LogLine["place"], words = "", label?: Label): LogLine {
  const roles = rolesIn(fields);
  const message = roles.text?.find(({ name }) => words === "" || /^(msg|message)$/i.test(name));
  const all = [words, message === undefined ? "" : textOf(message)].join(" ").trim();
  const requests = (roles.request?.map(textOf) ?? []).flatMap((id) => requestIdOf(id) ?? []);
  // The name of a line of pino or Bunyan is that of its program.
  const program = "hostname" in fields && "msg" in fields ? fields["name"] : undefined;
  return {
    place,
    text: timeIn(roles.time ?? []),
    words: all === "" && label === undefined ? otherFields(fields) : all,
    label,
    node: named(roles.node),
    service: named(roles.service) ?? (typeof program === "string" ? program : undefined),
    instance: named(roles.instance),
    pid: named(roles.pid),
    requests: requests.length > 0 ? requests : looseId(all).flatMap((id) => requestIdOf(id) ?? []),
    clock: roles.clock?.[0]?.value,
    detail: detailOf(fields, message?.name, named(roles.level) ?? ""),
  };
}

/** A line without words is called after its fields, as in "method=GET status=200". */
const otherFields = (fields: Detail) =>
  Object.entries(fields)
    .flatMap(([name, value]) =>
      typeof value === "object" || roleOf(name) !== undefined ? [] : `${name}=${value}`,
    )
    .join(" ");

/** The date and the time of day may be in two fields. A field like `at` or `time` may also hold a level or a duration. */
function timeIn(fields: readonly Field[]): string {
  const texts = fields.map(textOf).filter((text) => /\d/.test(text));
  const date = texts.find((text) => /^\d+[-/.]\d+[-/.]\d+$/.test(text));
  const best = texts.find((text) => /\d:\d\d|^\d{10}/.test(text)) ?? texts[0] ?? "";
  return date !== undefined && /^\d\d?:\d\d/.test(best) ? `${date} ${best}` : best;
}

function detailOf(fields: Detail, wordsName: string | undefined, level: string): Detail {
  const kept = Object.entries(fields).filter(([name]) => name !== wordsName);
  const detail = attributeFields(attributesOf(kept));
  const error = fields["error"] ?? fields["err"];
  const reason = typeof error === "string" && !isNothing(error) ? error : null;
  if (reason !== null || failing.test(level)) detail[importDetail.error] = reason ?? true;
  return detail;
}
