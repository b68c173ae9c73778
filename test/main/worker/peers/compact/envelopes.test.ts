import { readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { forms } from "../../../../../main/kinds/store/worker/compact-forms.ts";
import { ItemReader, ItemWriter } from "../../../../../main/worker/peers/compact/items.ts";
import { encodeJsonFrame, FrameDecoder, FrameError } from "../../../../../main/worker/peers/frames.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { Machines } from "../../../../../shared/simulation/machines.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import type { Envelope } from "../../../../../shared/node/types.ts";
import type { MessageBody } from "../../../../../shared/kinds/store/replica/types.ts";

/** The messages that real cores send in a scenario. */
function messagesOf(text: string): Envelope<MessageBody>[] {
  const sent = vi.spyOn(Machines.prototype, "send");
  simulate({ scenario: parseScenario(text, "storm"), seed: 1, version: "test", buggify: true, hasher: null });
  const envelopes = sent.mock.calls.map(([, { envelope }]) => envelope);
  sent.mockRestore();
  return envelopes as Envelope<MessageBody>[];
}

const plainPuts = (consistency: string) => `
name: puts
cluster: { nodes: 3, replication: { consistency: ${consistency} } }
load: { clients: 8, rate: 2000, for: 100ms, keys: 50, mix: { put: 1 } }
expect: [{ converged: true }]`;

function compact(envelope: Envelope, known = forms.kinds.length) {
  const writer = new ItemWriter();
  return forms.write(writer, envelope, known) ? writer.take() : null;
}

const puts = ["eventual", "strong"].flatMap((consistency) => messagesOf(plainPuts(consistency)));
const copy = puts.find(({ body }) => body.kind === "REPLICATE")!;

/** Sends all over one connection, and returns how many were compact. */
function expectToArrive(envelopes: readonly Envelope[]): number {
  const [writer, reader, decoder] = [new ItemWriter(), new ItemReader(), new FrameDecoder()];
  const arrived: Envelope[] = [];
  const send = () =>
    arrived.push(...forms.read(reader, decoder.push(encodeJsonFrame(writer.take()))[0] as unknown[]));
  const sent = envelopes.filter((envelope) => {
    if (writer.isFull) send();
    return forms.write(writer, envelope, forms.kinds.length);
  });
  if (writer.items.length > 0) send();
  expect(arrived).toStrictEqual(sent);
  return sent.length;
}

const isFounding = ({ body }: Envelope<MessageBody>) =>
  body.kind === "APPEND" && body.entries.some(({ command }) => !command);

it.each(forms.kinds)("every %s of plain puts is compact, and arrives unchanged", (kind) => {
  const ofKind = puts.filter((envelope) => envelope.body.kind === kind && !isFounding(envelope));
  expect(ofKind.length).toBeGreaterThan(10);
  expect(expectToArrive(ofKind)).toBe(ofKind.length);
});

it.each(["operators", "requests", "raft"])("loses nothing of the messages of storm-%s", (name) => {
  const text = readFileSync(`assets/scenarios/storm-${name}.yaml`, "utf8");
  expect(expectToArrive(messagesOf(text))).toBeGreaterThan(50);
});

it("carries the epoch of a cut, and more names than it numbers", () => {
  const clock = Object.fromEntries(Array.from({ length: 1_500 }, (_, index) => [`n${index}`, index + 1]));
  expect(expectToArrive([{ ...copy, clock, cut: 3 }, copy, { ...copy, clock }])).toBe(3);
});

it("fits the longest messages into frames, although JSON escapes each of their letters", () => {
  const propose = puts.find(({ body }) => body.kind === "PROPOSE")!;
  const write = { kind: "put", key: "\u0001".repeat(1_024), value: "\u0001".repeat(4_095) };
  const of = (count: number) => {
    const proposals = Array.from({ length: count }, (_, at) => [at, { request: "r", write, at }]);
    return { ...propose, body: { ...propose.body, proposals } as never };
  };
  expect(expectToArrive([of(128), of(72), of(128), of(128), of(128), of(1_000)])).toBe(5);
});

it("leaves a message whole when it has a new field, or when the peer lacks its form", () => {
  expect(compact({ ...copy, body: { ...copy.body, future: 1 } as never })).toBeNull();
  expect(compact(copy, 0)).toBeNull();
});

it("refuses a list that is cut short, has an item of another type, or an unknown form", () => {
  const items: unknown[] = compact(copy)!;
  const wrong = items.flatMap((_, at) => [items.slice(0, at), items.with(at, {})]);
  for (const list of [...wrong, items.with(0, forms.kinds.length)])
    expect(() => forms.read(new ItemReader(), list)).toThrow(FrameError);
});
