/** In each case, a strong request fails. The answer names only one fault, and the request succeeds without that fault. */
import { expect, it } from "vitest";
import type { CommandName, CommandParams } from "../../../../../../shared/contract/contract.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { questionsAbout } from "../../../../../../shared/explain/causes/questions.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { requestTimeOf } from "../../../../../../shared/explain/waits/request-time.ts";
import type { ScenarioSource } from "../../../../../../shared/scenario/schema.ts";
import { sweepOver } from "../../../../../sweep.ts";
import { playedSource } from "../../../../explain/causes/played.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";
import { recorded } from "../../../../trace/events.ts";

type Step = (lab: DrivenLab) => Promise<unknown>;
type Settings = CommandParams<"link.set">["settings"];

const call =
  <Name extends CommandName>(name: Name, params: CommandParams<Name>): Step =>
  (lab) =>
    lab.call(name, params);
const link = (from: number, to: number, settings: Settings): Step =>
  call("link.set", { from: `node-${from}`, to: `node-${to}`, settings });
const slow = (ms: number): Settings => ({ latency: { kind: "constant", ms } });
const lossy: Settings = { loss: 1 };
const disk = (node: number, ms: number): Step =>
  call("disk.fault", { node: `node-${node}`, fault: { kind: "slow", ms } });
const pass =
  (ms: number): Step =>
  (lab) =>
    lab.pass(ms);
/** The request in question. Later steps do not wait for its response. */
const request = { node: "node-3", key: "k", consistency: "strong" } as const;
const put: Step = async (lab) => void Promise.allSettled([lab.send("data.put", { ...request, value: "v" })]);
const get: Step = async (lab) => void Promise.allSettled([lab.send("data.get", request)]);

async function play(steps: readonly Step[]): Promise<{ inquiry: Inquiry; reply: RecordedEvent }> {
  const lab = new DrivenLab("real");
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  for (const step of steps) await step(lab);
  const replyOf = () => lab.recorded().find(({ name, key }) => name === "reply" && key === "k");
  await lab.until(() => expect(replyOf()).toBeDefined());
  const reply = replyOf()!;
  // The responses that came too late are part of the explanation.
  if (reply.detail!["ok"] !== true) await lab.pass(2_500);
  const { eventLog, causality } = recorded(lab.recorded());
  return { inquiry: new Inquiry(eventLog, causality), reply };
}

interface Case {
  readonly name: string;
  readonly fault: Step;
  readonly steps: (fault: Step) => Step[];
  /** The first sentence of the answer. */
  readonly cause: RegExp;
}

const cases: Case[] = [
  {
    name: "a slow link keeps the group from forming, beside one that it does not need",
    fault: link(1, 2, slow(4_000)),
    steps: (fault) => [link(3, 2, slow(3_000)), fault, put],
    cause: /^The link from node-1 to node-2 took 4 s\. /,
  },
  {
    name: "a slow disk delays the formation and the election",
    fault: disk(1, 900),
    steps: (fault) => [fault, get],
    cause: /^node-1 waited [\d.]+ s for its disk\. /,
  },
  {
    name: "a lossy link keeps the group from forming",
    fault: link(2, 1, lossy),
    steps: (fault) => [link(2, 3, lossy), fault, put],
    cause: /^The link from node-2 to node-1 lost messages\. /,
  },
  {
    name: "lost hellos use up the time, and the group forms just too late",
    fault: link(2, 1, lossy),
    steps: (fault) => [link(1, 3, slow(200)), fault, put, pass(1_400), link(2, 1, {})],
    cause: /^The link from node-2 to node-1 lost messages\. /,
  },
  {
    name: "several messages in a row cross a slow link",
    fault: link(1, 3, slow(900)),
    steps: (fault) => [fault, put],
    cause: /^\d messages in a row on the link from node-1 to node-3 took /,
  },
];

it.each(sweepOver(cases, 2))("$name", async ({ fault, steps, cause }) => {
  const { inquiry, reply } = await play(steps(fault));
  expect(questionsAbout(inquiry, reply)[0]!.explain().answer).toMatch(cause);
  expect(inquiry.refuted).toEqual([]);
  expect((await play(steps(pass(0)))).reply.detail).toMatchObject({ ok: true });
});

const drop = (message: string, from: string, to: string): object => ({
  rule: { do: "drop", message, from, to },
});
const write = (node: string, key: string): object => ({
  put: { node, key, value: "v", consistency: "strong" },
});

const read = { get: { node: "C", key: "k", consistency: "strong" } };
/** After a write that has formed the group, whose leader is A. */
const later = (...acts: object[]): object[] => [{ do: write("A", "first") }, { after: "200ms", do: acts }];

interface Loss {
  readonly name: string;
  readonly lost: Parameters<typeof drop>;
  readonly steps: (fault: object[]) => object[];
  /** Whether the lost message has the entry of another key, which the explanation does not cite. */
  readonly isOfOtherKey?: boolean;
  /** Whether the request never leaves its node, so that the lost message is not among the parts of its time. */
  readonly staysAtNode?: boolean;
}

const losses: Loss[] = [
  {
    name: "the entry of a committed write does not reach its node",
    lost: ["APPEND", "A", "C"],
    steps: (fault) => later(...fault, write("C", "k")),
  },
  {
    name: "the leader sends no further entries while the response to its first ones is lost",
    lost: ["APPEND_ACK", "C", "A"],
    steps: (fault) => [{ do: [drop("HEARTBEAT_ACK", "C", "A"), ...fault, write("C", "k")] }],
  },
  {
    name: "the read index is lost",
    lost: ["READ_INDEX_REPLY", "A", "C"],
    steps: (fault) => later(...fault, read),
  },
  {
    name: "a read waits for an entry that was lost before it began",
    lost: ["APPEND", "A", "C"],
    steps: (fault) => [...later(...fault, write("A", "second")), { after: "200ms", do: read }],
    isOfOtherKey: true,
  },
  {
    name: "a node that has missed entries does not forward a write",
    lost: ["APPEND", "A", "C"],
    steps: (fault) => [...later(...fault, write("A", "second")), { after: "200ms", do: write("C", "k") }],
    isOfOtherKey: true,
    staysAtNode: true,
  },
];

it.each(sweepOver(losses, 2))(
  "$name",
  ({ lost: [message, from, to], steps, isOfOtherKey = false, staysAtNode = false }) => {
    const playWith = (fault: object[]) => {
      const source = {
        name: "losses",
        cluster: { nodes: ["A", "B", "C"] },
        rarePaths: false,
        steps: steps(fault),
        end: "2500ms",
      };
      const played = playedSource(source as ScenarioSource);
      return { ...played, reply: played.find("kind:reply key:k")[0]! };
    };
    const { inquiry, eventLog, reply } = playWith([drop(message, from, to)]);
    const { answer, sentences } = questionsAbout(inquiry, reply)[0]!.explain();
    const cited = eventLog.withIds(sentences.flatMap(({ events }) => events));
    expect(answer).toMatch(/^The lab dropped messages on purpose\. /);
    expect(cited.filter(({ type }) => type === "lost").map(({ name }) => name)).toEqual(
      isOfOtherKey ? [] : [message],
    );
    const [longest] = requestTimeOf(inquiry, reply)!.attempts[0]!.parts.toSorted((a, b) => b.ms - a.ms);
    expect(longest!.label).toBe(staysAtNode ? "timer of C" : `message from ${from} to ${to} never arrived`);
    expect(playWith([]).reply.detail).toMatchObject({ ok: true });
  },
);
