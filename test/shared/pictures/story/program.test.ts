/** The story of programs, and the picture of a proof. */
import { describe, expect, it } from "vitest";
import { proofPictureOf, proofStoriesOf } from "../../../../shared/pictures/story/proof.ts";
import type { RecordedEvent } from "../../../../shared/trace/event.ts";
import type { Proof, ProofRole } from "../../../../shared/trace/proof.ts";
import { readableBody } from "../../../../shared/kinds/program/trace/words.ts";
import { sentenceOf } from "../../../../shared/trace/sentences.ts";
import { drawn, measure, storyOfKeys, textsIn } from "./draw-story.ts";
import { ProgramRun } from "./program-run.ts";

const storyOf = ({ eventLog }: ProgramRun, also: number[] = []) =>
  storyOfKeys(eventLog, [], { thinsRepeats: true, also });

const step = ({ id }: RecordedEvent, role: ProofRole, label: string, holds?: string) => ({
  event: id,
  role,
  label,
  ...(holds !== undefined && { holds }),
});

function pictureOf({ eventLog }: ProgramRun, proof: Omit<Proof, "headline" | "text">) {
  const stories = proofStoriesOf(eventLog, { headline: "", text: "", ...proof });
  const { story, picture } = proofPictureOf(stories, { width: 780, height: 560, measure }, null);
  return { story, picture, texts: textsIn(picture.layers.flat()) };
}

function broadcast(run: ProgramRun, message: number, to: readonly string[]) {
  const request = run.request("n0", "c1", { type: "broadcast", message });
  const sends = to.map((peer) => run.send("n0", peer, { type: "gossip", message }));
  return { request, sends, reply: run.reply(request, { type: "broadcast_ok" }) };
}

describe("the story of programs", () => {
  it("has a bar with words for each request, also when another node replies", () => {
    const run = new ProgramRun("lin-kv", 2);
    broadcast(run, 7, []);
    run.reply(run.request("n0", "c1", { type: "read" }), { type: "read_ok", messages: [1, 2, 7] });
    const forwarded = run.reply(
      run.request("n0", "c1", { type: "cas", key: 0, from: 1, to: 2 }),
      { type: "error", code: 22 },
      "n1",
    );
    run.reply(run.request("n1", "c2", { type: "write", key: 0, value: 3 }), null);
    expect(storyOf(run).bars.map(({ text }) => text)).toEqual([
      "broadcast 7: ok",
      "read: 3 values",
      "cas 1→2: failed",
      "write 3: timed out",
    ]);
    expect(sentenceOf(forwarded, run.eventLog)).toMatch(
      /^n1 answered “cas 1→2” for key 0 of c1.*had asked n0\.$/,
    );
  });

  it("leaves out gossip that says nothing new, but not its first arrival after a healing", () => {
    const run = new ProgramRun("g-set", 2);
    const gossip = (round: number) => {
      run.wait(100);
      return run.send("n0", "n1", { type: "all", msg_id: round, value: [1] });
    };
    run.partition(["n0"], ["n1"]);
    for (let round = 0; round < 20; round++) run.drop(gossip(round));
    run.lab("heal", { id: 1 });
    for (let round = 20; round < 40; round++) {
      run.deliver(gossip(round));
      run.deliver(run.send("n1", "n0", { type: "all_ok", in_reply_to: round }));
    }
    const { arrows, stubs } = storyOf(run);
    expect([...stubs, ...arrows].map(({ label }) => label)).toEqual([
      "ALL value=[1]",
      "ALL value=[1]",
      "ALL_OK",
    ]);
  });

  it("tells few of the requests of 25 nodes, and follows the value of a selected one", () => {
    const run = new ProgramRun("broadcast", 25);
    const peers = Array.from({ length: 24 }, (_, index) => `n${index + 1}`);
    const requests = Array.from({ length: 60 }, (_, message) => {
      const { request, sends } = broadcast(run, message, peers);
      for (const send of sends) run.deliver(send);
      run.wait(100);
      return request;
    });
    expect(storyOf(run).bars).toHaveLength(2);
    const { bands } = storyOf(run, [requests[17]!.id]);
    expect(bands.map(({ values }) => values[0]!.text)).toEqual(Array.from({ length: 25 }, () => "17"));
  });

  it("marks a misbehaviour, and the step in which a line was logged", () => {
    const run = new ProgramRun("echo", 1);
    const request = run.request("n0", "c1", { type: "echo", echo: "hi" });
    const log = run.local("n0", "log", { text: "got it\nsecond line" });
    run.local("n0", "misbehaved", { kind: "not-json", text: "n0 printed debug text." });
    const story = storyOf(run);
    expect(story.markOf.get(request.id)!.log).toEqual({ event: log.id, text: "got it" });
    expect(textsIn(drawn(story).shapes)).toContainEqual(
      expect.objectContaining({ text: "misbehaved: not json", fill: "danger" }),
    );
  });

  it("shows a body with its numbers and texts as they were sent", () => {
    expect(readableBody('{"id":12345678901234567891,"a":[1,{"b":"x,{y"}]}')).toBe(
      '{\n  "id": 12345678901234567891,\n  "a": [1, {"b": "x,{y"}]\n}',
    );
  });
});

/** Where the arrow begins of a message that follows the second of two requests. */
const sourceOf = (isFirstOpen: boolean) => {
  const run = new ProgramRun("kafka", 2);
  const first = run.request("n0", "c1", { type: "send", msg: 1 });
  if (!isFirstOpen) run.reply(first, { type: "send_ok" });
  const second = run.request("n0", "c2", { type: "send", msg: 2 });
  const write = run.deliver(run.send("n0", "n1", { type: "write", value: [1] }));
  const steps = [
    step(write, "hop", "write [1]", "[1]"),
    step(run.reply(second, { type: "send_ok" }), "wrong", ""),
  ];
  return pictureOf(run, { value: "2", nodes: [], steps }).story.arrows.map(({ from }) => from.lead.name);
};

describe("the picture of a proof", () => {
  it("draws only the way of the value, on the lanes that matter", () => {
    const run = new ProgramRun("broadcast", 25);
    run.deliver(broadcast(run, 16, ["n7"]).sends[0]!);
    run.partition(["n0", "n1", "n3"], ["n2", "n7"]);
    run.wait(2_000);
    const { reply, sends } = broadcast(run, 17, ["n1"]);
    run.deliver(sends[0]!);
    run.local("n1", "log", { text: "<b>new</b> 17" });
    const dropped = run.drop(run.send("n1", "n2", { type: "gossip", message: 17 }));
    run.wait(3_000);
    run.lab("heal", { id: 1 });
    run.deliver(broadcast(run, 18, ["n2"]).sends[0]!);
    run.wait(10_000);
    const read = run.reply(run.request("n2", "c3", { type: "read" }), { type: "read_ok", messages: [18] });
    const { story, picture, texts } = pictureOf(run, {
      value: "17",
      nodes: ["n2", "n3"],
      steps: [
        step(reply, "write", "broadcast 17: ok", "17"),
        step(sends[0]!, "hop", "17", "17"),
        step(dropped, "dropped", "17 dropped, never sent again"),
        step(read, "wrong", "read: no 17"),
      ],
    });
    expect(story.order).toEqual(["n0", "n1", "n2"]);
    expect(story.bands.map(({ node, values }) => `${node} ${values[0]!.tone}`)).toEqual([
      "n0 value-1",
      "n1 value-1",
      "n2 value-old",
    ]);
    const words = texts.map(({ text }) => text);
    expect(words).toEqual(
      expect.arrayContaining([
        "broadcast 17: ok",
        "network cut",
        "17 for n2 dropped, never sent again",
        "healed",
        "10 s pass",
        "log: <b>new</b> 17",
      ]),
    );
    expect(words.join()).not.toMatch(/16|18/);
    expect(texts.find(({ text }) => text === "read: no 17")!.fill).toBe("danger");
    expect(picture.missing).toEqual([]);
  });

  it("begins a message at a request's mark only when no other request can have caused it", () => {
    expect(sourceOf(true)).toEqual(["WRITE"]);
    expect(sourceOf(false)).toEqual(["request"]);
  });

  it("keeps a message apart from the reply to another request", () => {
    const run = new ProgramRun("kafka", 2);
    const [first, second] = [1, 2].map((msg) => run.request("n0", `c${msg}`, { type: "send", msg }));
    const reply = run.reply(first!, { type: "send_ok" });
    const write = run.deliver(run.send("n0", "n1", { type: "write", value: [2] }));
    const steps = [
      step(reply, "write", "send 1: offset 0"),
      step(write, "wrong", "write [2]", "[2]"),
      step(run.reply(second!, { type: "send_ok" }), "wrong", "send 2: offset 0"),
    ];
    const { arrows, bars } = pictureOf(run, { value: "2", nodes: [], steps }).story;
    expect(arrows[0]!.from.x).toBeGreaterThan(bars[0]!.to!);
  });

  it("ends the band of a node that is killed", () => {
    const run = new ProgramRun("broadcast", 1);
    const { reply } = broadcast(run, 3, []);
    const kill = run.lab("kill", { node: "n0", pid: 1 });
    run.lab("restart", { node: "n0", clock: "lose" });
    run.start("n0");
    const read = run.reply(run.request("n0", "c1", { type: "read" }), { type: "read_ok", messages: [] });
    const steps = [
      step(reply, "write", "", "3"),
      step(kill, "fault", ""),
      { ...step(read, "wrong", ""), note: "has forgotten 3" },
    ];
    const { story, texts } = pictureOf(run, { value: "3", nodes: ["n0"], steps });
    expect(story.bands.map(({ to }) => to)).toEqual([story.faults[0]!.from]);
    expect(texts.map(({ text }) => text)).toEqual(
      expect.arrayContaining(["killed", "restarted", "read: 0 values", "has forgotten 3"]),
    );
  });
});
