/** The story of programs. */
import { describe, expect, it } from "vitest";
import { readableBody } from "../../../../shared/kinds/program/trace/words.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { drawn, storyOfKeys, textsIn } from "./draw-story.ts";
import { ProgramRun } from "./program-run.ts";

const storyOf = ({ eventLog }: ProgramRun, also: number[] = []) =>
  storyOfKeys(eventLog, [], { thinsRepeats: true, also });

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
      "read: 1, 2, 7",
      "cas 1→2: failed",
      "write 3: timed out",
    ]);
    expect(sentenceOf(forwarded, run.eventLog)).toMatch(
      /^n1 responded to “cas 1→2” for key 0 from c1.*had sent the request to n0\.$/,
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
