/**
 * The messages of a plain put, field by field.
 *
 * A form fits only a body with exactly its fields and with short values. Any other body travels whole, so a new field
 * cannot get lost here. The place of a form in `forms` is its number on the wire: add new ones at the end, and never
 * change one.
 */
import type { Version } from "../../../../shared/clock/dotted.ts";
import type { Entry } from "../../../../shared/kinds/store/raft/types.ts";
import { asKey, asNodeId, asRequestId, type NodeId } from "../../../../shared/ids.ts";
import type { MessageBody } from "../../../../shared/kinds/store/replica/types.ts";
import type { Command, Proposal, Write } from "../../../../shared/kinds/store/strong/operations.ts";
import { compressAboveBytes } from "../../../storage/compression.ts";
import type { DataOperation } from "../../../../shared/node/types.ts";
import type { ItemReader, ItemWriter } from "../../../worker/peers/compact/items.ts";
import { CompactForms, type Form } from "../../../worker/peers/compact/envelopes.ts";

type Body<Kind> = Extract<MessageBody, { readonly kind: Kind }>;

const fieldsOf = (value: object): number => Object.keys(value).length;
const isShort = (value: string | null): boolean => value !== null && value.length < compressAboveBytes;
const isPlain = (version: Version): boolean =>
  fieldsOf(version) === (version.tick ? 4 : 3) && isShort(version.value);
const isPlainPut = (write: Write): boolean =>
  write.kind === "put" && fieldsOf(write) === 3 && isShort(write.value);

/** With more siblings, a state is worth compressing. */
const versionsMax = 8;
/** So is a message with more writes of Raft. */
const writesMax = 128;

const replicate: Form<Body<"REPLICATE">> = {
  kind: "REPLICATE",
  fits: (body) =>
    fieldsOf(body) === 10 &&
    body.index !== undefined &&
    fieldsOf(body.state) === 2 &&
    body.state.versions.length <= versionsMax &&
    body.state.versions.every(isPlain),
  write(out, { request, op, key, state, origin, replicas, n, epoch, index }) {
    for (const { dot, value, at, tick = 0 } of state.versions) {
      out.name(dot.node);
      out.items.push(dot.counter, value, at, tick);
    }
    out.endList();
    for (const replica of replicas) out.name(replica);
    out.endList();
    out.items.push(request);
    out.name(op);
    out.items.push(key);
    out.clock(state.context);
    out.name(origin);
    out.items.push(n, epoch, index!);
  },
  read(from) {
    const versions: Version[] = [];
    while (from.listGoesOn()) {
      const dot = { node: asNodeId(from.name()), counter: from.number() };
      const value = from.text();
      const at = from.number();
      const tick = from.number();
      versions.push(tick === 0 ? { dot, value, at } : { dot, value, at, tick });
    }
    const replicas: NodeId[] = [];
    while (from.listGoesOn()) replicas.push(asNodeId(from.name()));
    // The store keeps both lists, and a list that has grown has room to spare. A copy has none.
    return {
      kind: "REPLICATE",
      request: asRequestId(from.text()),
      op: from.name() as DataOperation,
      key: asKey(from.text()),
      state: { context: from.clock(), versions: versions.slice() },
      origin: asNodeId(from.name()),
      replicas: replicas.slice(),
      n: from.number(),
      epoch: from.number(),
      index: from.number(),
    };
  },
};

const replicateAck: Form<Body<"REPLICATE_ACK">> = {
  kind: "REPLICATE_ACK",
  fits: (body) => fieldsOf(body) === 5 && body.index !== undefined,
  write(out, { request, op, key, index }) {
    out.name(op);
    out.items.push(request, key, index!);
  },
  read(from) {
    const op = from.name() as DataOperation;
    return {
      kind: "REPLICATE_ACK",
      request: asRequestId(from.text()),
      op,
      key: asKey(from.text()),
      index: from.number(),
    };
  },
};

type GroupFields = Pick<Body<"COMMIT">, "charter" | "group" | "from" | "to" | "term">;

function writeGroup(out: ItemWriter, { charter, from, to, group, term }: GroupFields): void {
  out.name(charter);
  out.name(from);
  out.name(to);
  out.items.push(group, term);
}

const readGroup = (from: ItemReader): GroupFields => ({
  charter: from.name(),
  from: from.name(),
  to: from.name(),
  group: from.number(),
  term: from.number(),
});

function writeProposal(out: ItemWriter, { request, write, at }: Proposal): void {
  const { key, value } = write as Extract<Write, { kind: "put" }>;
  out.items.push(request, key, value, at);
}

const readProposal = (from: ItemReader): Proposal => ({
  request: asRequestId(from.text()),
  write: { kind: "put", key: from.text(), value: from.text() },
  at: from.number(),
});

const propose: Form<Body<"PROPOSE">> = {
  kind: "PROPOSE",
  fits: (body) =>
    fieldsOf(body) === 9 &&
    body.proposals.length <= writesMax &&
    body.proposals.every(([, proposal]) => fieldsOf(proposal) === 3 && isPlainPut(proposal.write)),
  write(out, body) {
    for (const [number, proposal] of body.proposals) {
      out.items.push(number);
      writeProposal(out, proposal);
    }
    out.endList();
    out.items.push(body.life, body.floor);
    writeGroup(out, body);
  },
  read(from) {
    const proposals: [number, Proposal][] = [];
    while (from.listGoesOn()) proposals.push([from.number(), readProposal(from)]);
    return { kind: "PROPOSE", proposals, life: from.number(), floor: from.number(), ...readGroup(from) };
  },
};

const isPlainEntry = (entry: Entry<Command>): boolean =>
  fieldsOf(entry) === 2 &&
  entry.command !== undefined &&
  fieldsOf(entry.command) === 4 &&
  isPlainPut(entry.command.write);

const append: Form<Body<"APPEND">> = {
  kind: "APPEND",
  fits: (body) =>
    fieldsOf(body) === 10 && body.entries.length <= writesMax && body.entries.every(isPlainEntry),
  write(out, body) {
    for (const { term, command } of body.entries) {
      writeProposal(out, command!);
      out.items.push(term, command!.age);
    }
    out.endList();
    out.items.push(body.previousIndex, body.previousTerm, body.commit);
    writeGroup(out, body);
  },
  read(from) {
    const entries: Entry<Command>[] = [];
    while (from.listGoesOn()) {
      const { request, write, at } = readProposal(from);
      entries.push({ term: from.number(), command: { request, write, at, age: from.number() } });
    }
    return {
      kind: "APPEND",
      entries,
      previousIndex: from.number(),
      previousTerm: from.number(),
      commit: from.number(),
      ...readGroup(from),
    };
  },
};

const appendAck: Form<Body<"APPEND_ACK">> = {
  kind: "APPEND_ACK",
  fits: (body) => fieldsOf(body) === 7,
  write(out, body) {
    out.items.push(body.match);
    writeGroup(out, body);
  },
  read: (from) => ({ kind: "APPEND_ACK", match: from.number(), ...readGroup(from) }),
};

const commit: Form<Body<"COMMIT">> = {
  kind: "COMMIT",
  fits: (body) => fieldsOf(body) === 7,
  write(out, body) {
    out.items.push(body.commit);
    writeGroup(out, body);
  },
  read: (from) => ({ kind: "COMMIT", commit: from.number(), ...readGroup(from) }),
};

export const forms = new CompactForms([replicate, replicateAck, propose, append, appendAck, commit]);
