import { expect, it } from "vitest";
import { canonical, parseJson } from "../../../../../shared/checks/value.ts";
import type { Body, ProgramRequest } from "../../../../../shared/kinds/program/types.ts";
import { protocols } from "../../../../../shared/kinds/program/protocols/all.ts";
import { clientsOf } from "./lines.ts";

const poll = { kind: "poll" };
const finalPoll = { kind: "poll", final: true };
const assign = (...keys: string[]) => ({ kind: "list_committed_offsets", keys });
const send = (key: string, msg: number) => ({ kind: "send", key, msg });

/** A node with logs whose offsets are 10, 20 and so on. A poll returns at most two messages of a key. */
function logs(instead: (body: Body) => Body | null | undefined = () => undefined) {
  const held: Record<string, [number, number][]> = {};
  const answer = ({ type, key, msg, offsets }: Body): Body => {
    if (type === "send") {
      const log = (held[key as string] ??= []);
      return { type: "send_ok", offset: 10 * log.push([10 * (log.length + 1), msg as number]) };
    }
    if (type === "commit_offsets") return { type: "commit_offsets_ok" };
    if (type !== "poll") return { type: "list_committed_offsets_ok", offsets: {} };
    const lists = Object.entries(offsets as Record<string, number>).map(([name, from]) => [
      name,
      (held[name] ?? []).filter(([offset]) => offset >= from).slice(0, 2),
    ]);
    return { type: "poll_ok", msgs: Object.fromEntries(lists) };
  };
  const clients = clientsOf("kafka", (body) => {
    const other = instead(body);
    return other === undefined ? answer(body) : other;
  });
  const offsetsSent = () =>
    clients.sent.flatMap(({ type, offsets }) => (offsets ? [`${type as string} ${canonical(offsets)}`] : []));
  return { ...clients, held, offsetsSent };
}

it("polls from its positions, commits the highest offsets, and forgets the keys that it leaves", async () => {
  const { client, offsetsSent } = logs();
  const consumer = client();
  const requests = [poll, send("1", 1), send("1", 2), assign("1", "2"), poll, poll, assign("1", "3"), poll];
  for (const request of [...requests, assign(), assign("1"), poll]) await consumer.invoke(request);
  expect(offsetsSent()).toEqual([
    "poll {}",
    'poll {"1":0,"2":0}',
    'commit_offsets {"1":20}',
    'poll {"1":21,"2":0}',
    'poll {"1":21,"3":0}',
    'poll {"1":0}',
    'commit_offsets {"1":20}',
  ]);
});

it("polls the same messages again when their commit has failed", async () => {
  const { client, offsetsSent } = logs(({ type }) => (type === "commit_offsets" ? null : undefined));
  const consumer = client();
  for (const request of [send("1", 1), assign("1")]) await consumer.invoke(request);
  expect(await consumer.invoke(poll)).toMatchObject({
    message: "n0 did not answer commit_offsets within 5 s.",
  });
  await consumer.invoke(poll);
  expect(offsetsSent()[2]).toBe('poll {"1":0}');
});

it("counts exactly from a 64-bit offset", async () => {
  const reply = parseJson(`{"type":"poll_ok","msgs":{"1":[[9223372036854775001,1]]}}`) as Body;
  const { client, offsetsSent } = logs(({ type }) => (type === "poll" ? reply : undefined));
  const consumer = client();
  for (const request of [assign("1"), poll, poll]) await consumer.invoke(request);
  expect(offsetsSent().slice(1, 3)).toEqual([
    'commit_offsets {"1":9223372036854775001}',
    'poll {"1":9223372036854775002}',
  ]);
});

it("starts at 0 whatever the node lists, and leaves the listed offsets to the checker", async () => {
  const listed = { type: "list_committed_offsets_ok", offsets: { 1: 10 } };
  const { client, offsetsSent } = logs(({ keys }) => (keys ? listed : undefined));
  const consumer = client();
  const meaningOf = async (request: ProgramRequest) =>
    protocols.kafka.meaningOf(request, await consumer.invoke(request));
  expect(await meaningOf(assign("1"))).toMatchObject({ f: "assign", input: ["1"], output: { 1: 10 } });
  await consumer.invoke(poll);
  expect(offsetsSent()).toEqual(['poll {"1":0}']);
  // It sends no message, so it must not count as an assign that has succeeded.
  expect(await meaningOf(assign())).toMatchObject({ f: "crash" });
});

it("reads in its final poll all that any client has sent, without waiting", async () => {
  const { client, held, now } = logs();
  const producer = client();
  for (let msg = 0; msg < 100; msg++) await producer.invoke(send(String(msg % 20), msg));
  expect(await client().invoke(finalPoll)).toEqual({ ok: true, result: held });
  expect(now()).toBe(0);
});

it.each([
  [3000, 3000, [[10, 1]]],
  [Infinity, 10_000, []],
])("waits for a message that is %d ms late, for 10 s at most", async (lateMs, waitedMs, log) => {
  const node = logs(({ type }): Body | undefined =>
    type === "poll" && node.now() < lateMs ? { type: "poll_ok", msgs: {} } : undefined,
  );
  await node.client().invoke(send("1", 1));
  expect(await node.client().invoke(finalPoll)).toEqual({ ok: true, result: { 1: log } });
  expect(node.now()).toBe(waitedMs);
});

it("fails its final poll when the nodes accept no commit, and commits there only until one has", async () => {
  let isBroken = true;
  const { client, offsetsSent } = logs(({ type, offsets }) =>
    isBroken && type === "commit_offsets" ? { type: "commit_offsets_ok", offsets: offsets! } : undefined,
  );
  await client().invoke(send("1", 1));
  expect(await client().invoke(finalPoll)).toMatchObject({ ok: false, code: "malformed-reply" });
  isBroken = false;
  for (let turn = 0; turn < 2; turn++) expect((await client().invoke(finalPoll)).ok).toBe(true);
  expect(offsetsSent().filter((sent) => sent.startsWith("commit"))).toHaveLength(2);
});

it("fails its final poll when the node answers no poll", async () => {
  const { client } = logs(({ type }) => (type === "poll" ? null : undefined));
  await client().invoke(send("1", 1));
  expect(await client().invoke(finalPoll)).toMatchObject({ ok: false, code: "timeout" });
});
