/** The details of the events of a span. */
import type { Detail, Json } from "../../../events/event.ts";
import { importDetail, spanDetail } from "../../../trace/imported/imported.ts";
import { identifying } from "./processes.ts";
import { lengthOf, type SpanNode } from "./tree.ts";

export type Fields = Record<string, Json>;

const reserved = new Set<string>([
  ...Object.values(importDetail),
  ...Object.values(spanDetail),
  "for",
  "text",
]);

/** An attribute with a name that the import uses itself, such as `host`, would be misread, so it gets a prefix. */
export function attributeFields(attributes: Detail): Fields {
  const fields: Fields = {};
  for (const [name, value] of Object.entries(attributes))
    if (name !== spanDetail.kind)
      fields[reserved.has(name) || name === "__proto__" ? `attribute.${name}` : name] = value;
  return fields;
}

function edgeFields({ span }: SpanNode, edge: "start" | "end", fields: Fields): Fields {
  fields[spanDetail.edge] = edge;
  if (span.kind !== "internal") fields[spanDetail.kind] = span.kind;
  return fields;
}

export function startFields(node: SpanNode, resource: Detail): Fields {
  const fields = edgeFields(node, "start", attributeFields(node.span.attributes));
  if (node.parent !== null) fields[spanDetail.parent] = node.parent.id;
  fields[spanDetail.resource] = resource;
  return fields;
}

export function endFields(node: SpanNode): Fields {
  const { error } = node.span;
  const fields = edgeFields(node, "end", {});
  fields[spanDetail.durationMs] = Math.round(lengthOf(node) * 1_000) / 1_000;
  if (error !== null) fields[importDetail.error] = error === "" || error;
  return fields;
}

/** A session stores the details of each event by themselves, so a resource longer than this is not repeated in full. */
const repeatedLengthMax = 400;

/** Returns what to keep of the resource of each span: all of it, or what names the process if all of it was kept before. */
export function resourceKeeper(): (resource: Detail) => Detail {
  const byObject = new Map<Detail, Detail>();
  const byText = new Map<string, Detail>();
  return (resource) => {
    if (byObject.has(resource)) return byObject.get(resource)!;
    const text = JSON.stringify(resource);
    const known = byText.get(text);
    if (known === undefined)
      byText.set(text, text.length > repeatedLengthMax ? identifying(resource) : resource);
    byObject.set(resource, byText.get(text)!);
    return known ?? resource;
  };
}
