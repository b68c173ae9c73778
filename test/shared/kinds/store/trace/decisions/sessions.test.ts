/** What a causal session needs, and the steps that refuse a stale version. */
import { expect, it } from "vitest";
import { entriesText } from "../../../../../../shared/clock/vector-clock.ts";
import type { DataAnswer } from "../../../../../../shared/contract/contract.ts";
import { drawFrom } from "../../../../../../shared/draw.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { choose } from "../../../../../../shared/pictures/story/choose.ts";
import { storyOf } from "../../../../../../shared/pictures/story/story.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../../../../shared/trace/words/sentences.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { Instructor } from "../../../../lab/hand/instructor.ts";
import { simulatedLab } from "../../../../lab/hand/simulated.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";
import { recordedSteps, withNodeSteps } from "./node-steps.ts";
import { decisionsOf, shownBy } from "./shown.ts";

/** node-3 has only "cat", and the session has written "dog". */
async function withStaleNode(...cluster: Parameters<Instructor["begin"]>) {
  const by = new Instructor(simulatedLab(1, "real"));
  await by.begin(...cluster);
  await by.finish(await by.put(1, "cat"));
  const { answer } = await by.put(1, "dog", { w: 1, consistency: "causal" });
  for (const copy of ["copy 1>2", "copy 1>3"]) await by.choose("drop", copy);
  return { by, causal: { consistency: "causal", session: answer!.session! } as const };
}

it("a causal read shows what its session needs, and why it refuses a stale version", async () => {
  const { by, causal } = await withStaleNode();
  await by.get(3, { ...causal, r: 1 });
  await by.deliver("ask 3>2", "answer 2>3", "ask 3>1", "answer 1>3");
  const refusal = "node-3 refuses “cat”, and waits: the session needs {node-1: 2}; “cat” has {node-1: 1}.";
  expect((await shownBy(by)).sentences.filter((each) => each.includes("session"))).toEqual([
    refusal,
    refusal,
    "node-3 responds “dog”: the session needs {node-1: 2}; “dog” has {node-1: 2}.",
  ]);
  const eventLog = EventLog.of(await by.events());
  const chosen = choose(eventLog, { keys: [asKey("cart")], isThorough: true });
  const read = storyOf(eventLog, { ...chosen, clocks: "versions" }).marks.find(
    ({ kind }) => kind === "read",
  )!;
  expect(read.note).toBe("session needs {node-1: 2}");
  expect(sentenceOf(read.lead, eventLog)).toContain("The client's causal session needs {node-1: 2}.");
});

it("a causal read that finds only stale versions says so when it fails", async () => {
  const { by, causal } = await withStaleNode();
  await by.lab.call("node.kill", { node: "node-1" });
  await by.lab.call("hand.set", { on: false });
  await expect(by.lab.call("data.get", { node: "node-3", key: "cart", ...causal, r: 1 })).rejects.toThrow(
    "session",
  );
  expect((await shownBy(by)).sentences).toContain(
    "node-3 fails the read: the session needs {node-1: 2}; “cat” has {node-1: 1}.",
  );
});

it("a causal write under last-write-wins says why a stale node refuses it", async () => {
  const { by, causal } = await withStaleNode({ replication: { conflicts: { cart: "last-write-wins" } } });
  await by.lab.call("node.kill", { node: "node-1" });
  await by.finish(await by.put(3, "fox", causal));
  expect((await shownBy(by)).sentences).toContain(
    "node-3 refuses the write: the session needs {node-1: 2}; it has found “cat”, with the context {node-1: 1}.",
  );
});

async function playCausal(seed: number) {
  const [draw, lab] = [drawFrom(seed), new DrivenLab("slow", seed)];
  await lab.call("cluster.new", { nodes: draw.between(3, 4), load: 0 });
  // Its writes are late at node-2, so that each session has stale reads.
  const settings = { latency: { kind: "constant", ms: 900 } } as const;
  for (const from of ["node-1", "node-3"]) await lab.call("link.set", { from, to: "node-2", settings });
  const sessions = new Map<number, DataAnswer["session"]>();
  for (let count = 0; count < 40; count++) {
    const [client, node] = [draw.between(1, 2), draw.one(lab.state().nodes).id];
    const session = sessions.get(client);
    const asked = { node, key: "cart", consistency: "causal", ...(session && { session }) } as const;
    const answer = draw.chance(0.4)
      ? lab.send("data.put", { ...asked, value: `v${count}`, w: 1 })
      : lab.send("data.get", { ...asked, r: 1 });
    void answer.then((each) => sessions.set(client, each.session)).catch(() => undefined);
    if (draw.chance(0.05)) void lab.send("node.restart", { node, clock: "lose" }).catch(() => undefined);
    await lab.pass(draw.between(20, 400));
  }
  return lab.recorded();
}

const entriesIn = (text: string): Map<string, number> =>
  new Map(
    [...text.matchAll(/(node-\d)([′″‴]?): (\d+)/g)].map(([, node, primes, count]) => [
      node! + primes!,
      Number(count),
    ]),
  );

it.each(sweepSeeds(6, 1))(
  "refusals have the numbers of the clients' own sessions in session %i",
  async (seed) => {
    const [events, all] = await withNodeSteps(() => playCausal(seed));
    const steps = recordedSteps(all, events);
    const dots = new Set(
      steps.flatMap(({ after }) => entriesText(after.keys.get(asKey("cart"))?.context ?? {})),
    );
    const placeOf = (actor: string, counter: number) =>
      [...dots].filter((dot) => dot.startsWith(`${actor}:`) && Number(dot.split(":")[1]) <= counter).length;
    const needs = new Map(
      steps.flatMap(({ input }) =>
        input.kind === "request" && input.request.kind === "data"
          ? [[input.id, Object.entries(input.request.session?.["cart"] ?? {})] as const]
          : [],
      ),
    );
    const decisions = decisionsOf(EventLog.of(events));
    const refusals = decisions.filter(({ kind }) => kind === "stale-refused");
    expect(refusals.length).toBeGreaterThan(0);
    for (const { event, reason } of refusals) {
      const [needed, found] = reason.split("; ").map(entriesIn);
      const truth = needs.get(event.request!)!.map(([actor, counter]) => placeOf(actor, counter));
      expect(
        [...needed!.values()].sort((a, b) => a - b),
        reason,
      ).toEqual(truth.sort((a, b) => a - b));
      expect(
        [...needed!].some(([actor, count]) => count > (found!.get(actor) ?? 0)),
        reason,
      ).toBe(true);
    }
    // With R = 1, a response that does not end its read was refused.
    const ended = new Set<string | undefined>();
    for (const { input, events: own } of steps) {
      for (const { name, type, request } of own)
        if (name === "reply" || (name === "FORWARD_REPLY" && type === "send")) ended.add(request);
      const body = input.kind === "message" ? input.envelope.body : undefined;
      const isAsker = (request: string) =>
        events.some(
          (each) =>
            each.request === request &&
            each.name === "READ" &&
            each.node === own[0]!.node &&
            each.life === own[0]!.life &&
            each.op === "get",
        );
      if (body?.kind === "READ_REPLY" && !ended.has(body.request) && isAsker(body.request))
        expect(refusals.filter(({ event }) => own.includes(event))).toHaveLength(1);
    }
  },
);
