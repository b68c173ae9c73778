/**
 * Perfetto's protobuf trace. Each node is a track of instants. A flow cannot fork, so each receive has its own, and a
 * send carries those of all its receives. Slices of one track must nest, so requests that overlap get further tracks of
 * the same name, which the viewer merges.
 *
 * The numbers of fields are those of protos/perfetto/trace/perfetto_trace.proto.
 */
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import type { RecordedEvent } from "../../events/event.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { requestEnds } from "./requests.ts";
import { conditionsText, inOrder, lanesOf, sendOf, slotsOf, type Source } from "./source.ts";
import { eventText, faultsText } from "./labels.ts";

const tracePacket = { timestamp: 8, sequence: 10, event: 11, track: 60 } as const;
const track = { uuid: 1, name: 2, parent: 5, childOrdering: 11, rank: 12, description: 14 } as const;
const trackEvent = {
  annotation: 4,
  type: 9,
  track: 11,
  category: 22,
  name: 23,
  flow: 47,
  flowEnd: 48,
} as const;
const annotation = { text: 6, name: 10 } as const;
const types = { request: 1, reply: 2, instant: 3 } as const;
const explicitOrder = 3;
const root = 1;

/** Writes one field of a message. */
type Field = (writer: BinaryWriter) => BinaryWriter;

const integer =
  (field: number, value: number): Field =>
  (writer) =>
    writer.tag(field, WireType.Varint).uint64(BigInt(value));
const fixed64 =
  (field: number, value: number): Field =>
  (writer) =>
    writer.tag(field, WireType.Bit64).fixed64(BigInt(value));
const string =
  (field: number, text: string): Field =>
  (writer) =>
    writer.tag(field, WireType.LengthDelimited).string(text);
const nested =
  (field: number, ...fields: readonly Field[]): Field =>
  (writer) =>
    fields.reduce((inner, write) => write(inner), writer.tag(field, WireType.LengthDelimited).fork()).join();

const packet = (...fields: readonly Field[]) => nested(1, integer(tracePacket.sequence, 1), ...fields);

/** A buffer for each packet would cost more than filling it. */
const packetsAtOnce = 1_000;

const trackPacket = (uuid: number, name: string, ...fields: readonly Field[]) =>
  packet(nested(tracePacket.track, integer(track.uuid, uuid), string(track.name, name), ...fields));

const childPacket = (uuid: number, name: string, rank: number) =>
  trackPacket(uuid, name, integer(track.parent, root), integer(track.rank, rank));

const eventPacket = (us: number, uuid: number, type: number, fields: readonly Field[]) =>
  packet(
    integer(tracePacket.timestamp, us * 1_000),
    nested(tracePacket.event, integer(trackEvent.type, type), integer(trackEvent.track, uuid), ...fields),
  );

interface RequestTrack {
  readonly uuid: number;
  /** The request whose slice is open. */
  request: string | undefined;
}

export function* perfetto(source: Source): Generator<Uint8Array> {
  const writer = new BinaryWriter();
  let count = 0;
  for (const write of packetsOf(source)) {
    write(writer);
    if (++count % packetsAtOnce === 0) yield writer.finish();
  }
  yield writer.finish();
}

function* packetsOf(source: Source): Generator<Field> {
  let uuids = root;
  const lanes = new Map(
    lanesOf(source.eventLog).map((node) => [node, { uuid: ++uuids, requests: [] as RequestTrack[] }]),
  );
  const conditions = conditionsText(source);
  const about = conditions === "" ? [] : [string(track.description, conditions)];
  yield trackPacket(root, source.name, integer(track.childOrdering, explicitOrder), ...about);
  for (const [node, { uuid }] of lanes) yield childPacket(uuid, laneName(source.eventLog, node), 2 * uuid);

  const events = inOrder(source);
  const slots = slotsOf(source, events);
  const ends = requestEnds(source.eventLog, events);
  for (const event of events) {
    const [us, { uuid, requests }] = [slots.get(event.id)!, lanes.get(event.node)!];
    yield eventPacket(us, uuid, types.instant, fieldsOf(source, event));
    if (!ends.has(event.id)) continue;
    const { end, id, name } = ends.get(event.id)!;
    let own = requests.find(({ request }) => request === (end === "reply" ? id : undefined));
    if (own === undefined) {
      requests.push((own = { uuid: ++uuids, request: undefined }));
      yield childPacket(own.uuid, `${laneName(source.eventLog, event.node)} requests`, 2 * uuid + 1);
    }
    own.request = end === "request" ? id : undefined;
    yield eventPacket(us, own.uuid, types[end], [string(trackEvent.name, name)]);
  }
}

function fieldsOf(source: Source, event: RecordedEvent): Field[] {
  const { eventLog, isWanted } = source;
  const { id, type, message, request, clock, detail } = event;
  const receives =
    type === "send" && message !== undefined ? eventLog.receives(message).filter(isWanted) : [];
  const facts = Object.entries({ id, request, clock, detail, faults: faultsText(eventLog, event) });
  return [
    string(trackEvent.name, eventText(source.eventLog, event)),
    string(trackEvent.category, event.op),
    ...receives.map((receive) => fixed64(trackEvent.flow, receive.id)),
    ...(type === "receive" && sendOf(source, event) !== undefined ? [fixed64(trackEvent.flowEnd, id)] : []),
    ...facts
      .filter(([, value]) => Boolean(value))
      .map(([name, value]) =>
        nested(
          trackEvent.annotation,
          string(annotation.name, name),
          string(annotation.text, typeof value === "string" ? value : JSON.stringify(value)),
        ),
      ),
  ];
}
