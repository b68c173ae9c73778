/** Finds what a file of traces holds beside the fields that its reader knows. That is kept as attributes, or reported. */
import { isRecord } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import type { Span } from "../spans/span.ts";
import { attributesOf, each } from "./fields.ts";

export const otherSignals = "metrics and logs are not imported";
export const notOfSpan = "the line is not a part of a span and was left out";

export const omissions = {
  dropped: "the program has dropped attributes, events or links of the span before it wrote the file",
  linkAttributes: "the attributes of links are not imported",
  malformed: "attributes, events or links of the span have an unknown shape and were left out",
  notSpans: "an item in a list of spans, or in a list around it, has an unknown shape and was left out",
  serverErrors: "the server's response lists errors, so spans may be missing",
} as const;

/** The fields of a span in any format that a reader takes, or that only repeat others. */
const known =
  /^(trace_?id|(parent_?)?(span_?)?(id|context)|parent|(operation)?name|(span)?kind|(start|end)_?time(_?unix_?nano)?|timestamp|duration|status|attributes|tags|events|logs|annotations|links|references|resource|process(id)?|(local|remote)endpoint|shared|flags|childspancount|dropped\w+)$/i;
const lists = /^(events|logs|annotations|links|references)$/i;

const isEmpty = (value: Json | undefined): boolean =>
  value == null || value === "" || (typeof value === "object" && Object.values(value).every(isEmpty));

const isList = (value: Json | undefined): boolean =>
  value == null || (Array.isArray(value) && value.every(isRecord));

const hasDropped = (fields: Detail): boolean =>
  Object.entries(fields).some(([name, count]) => /^dropped/i.test(name) && Number(count) > 0);

/** `fields` is the span as it was written. Those that no reader knows, such as its scope, become attributes. */
export function withRest(span: Span, fields: Detail): Span {
  const others: [string, Json][] = [];
  const omitted = new Set<string>(hasDropped(fields) ? [omissions.dropped] : []);
  for (const [name, value] of Object.entries(fields))
    if (lists.test(name)) {
      if (!isList(value)) omitted.add(omissions.malformed);
      if (each(value, hasDropped).includes(true)) omitted.add(omissions.dropped);
    } else if (/^(attributes|tags)$/i.test(name)) {
      if (!isList(value) && !isRecord(value)) omitted.add(omissions.malformed);
    } else if (!known.test(name) && !isEmpty(value)) others.push([name, value]);
  const links = each(fields["links"] ?? fields["Links"], (link) => link["attributes"] ?? link["Attributes"]);
  if (!links.every(isEmpty)) omitted.add(omissions.linkAttributes);
  return {
    ...span,
    ...(others.length > 0 && { attributes: { ...attributesOf(others), ...span.attributes } }),
    ...(omitted.size > 0 && { omitted: [...omitted] }),
  };
}

/** Whether something other than objects stands on the `paths` from a document to its spans. */
export function hasStrangeItems(value: Json | undefined, paths: ReadonlySet<string>): boolean {
  if (Array.isArray(value))
    return value.some((item: Json) => !isRecord(item) || hasStrangeItems(item, paths));
  if (!isRecord(value)) return value != null;
  return Object.entries(value).some(
    ([name, inner]) => paths.has(name) && (name === "spans" ? !isList(inner) : hasStrangeItems(inner, paths)),
  );
}
