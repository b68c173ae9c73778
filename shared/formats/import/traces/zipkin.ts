/** Reads a span in version 2 of Zipkin's JSON. A file is a list of them, or a list of traces that are such lists. */
import { text } from "../../../events/detail.ts";
import type { Detail } from "../../../events/event.ts";
import { noAttributes, none } from "../spans/span.ts";
import {
  attributesOf,
  each,
  errorInTags,
  idOf,
  kindOf,
  msOf,
  record,
  type SpanReader,
  timesOf,
} from "./fields.ts";
import { withRest } from "./omissions.ts";

/** OpenTelemetry's exporters write the attributes of the process among the tags of each span. */
const isOfProcess = ([name]: readonly [string, unknown]) =>
  /^(service|host|k8s|container|process|os|cloud|deployment|telemetry)\./.test(name);

/** Version 1 names the endpoint in each annotation. */
export const isZipkin1 = (value: Detail): boolean =>
  "traceId" in value &&
  ("binaryAnnotations" in value || each(value["annotations"], (one) => "endpoint" in one).includes(true));

export const zipkinSpans: SpanReader = (fields, placeOf) => {
  const isSpan =
    text(fields["traceId"]) !== null &&
    text(fields["id"]) !== null &&
    ("localEndpoint" in fields || (Number(fields["timestamp"]) > 1e14 && "duration" in fields));
  if (!isSpan || isZipkin1(fields)) return null;
  const tags = Object.entries(record(fields["tags"]));
  const { serviceName, ...address } = record(fields["localEndpoint"]);
  const remote = Object.entries(record(fields["remoteEndpoint"])).map(
    ([name, value]) => [name === "serviceName" ? "peer.service" : `peer.${name}`, value] as const,
  );
  const attributes = attributesOf([...remote, ...tags.filter((tag) => !isOfProcess(tag))]);
  const events = each(fields["annotations"], ({ value, timestamp }) => ({
    name: text(value) ?? "annotation",
    at: msOf(timestamp, 3),
    attributes: noAttributes,
  }));
  return [
    withRest(
      {
        trace: idOf(fields["traceId"]),
        id: idOf(fields["id"]),
        parent: idOf(fields["parentId"]),
        links: none,
        kind: kindOf(fields["kind"]),
        name: text(fields["name"]) ?? "span",
        ...timesOf(fields["timestamp"], fields["duration"]),
        error: errorInTags(attributes),
        attributes,
        events,
        resource: attributesOf([
          ...Object.entries({
            ...(serviceName !== undefined && { "service.name": serviceName }),
            ...address,
          }),
          ...tags.filter(isOfProcess),
        ]),
        shared: fields["shared"] === true,
        place: placeOf(fields["id"]),
      },
      fields,
    ),
  ];
};
