/** Requests without an answer, crashes and storms. */
import { expect, it } from "vitest";
import { stormAdvice } from "../../../../../shared/kinds/program/host/storm.ts";
import {
  proveCrash,
  proveStorm,
  proveUnavailable,
} from "../../../../../shared/kinds/program/scenario/breakdowns.ts";
import { expectTranscripts, Stage } from "./stage.ts";

/** n1 gets a read. `work` is what follows, and it returns the code of the error with which n1 answers, if any. */
function unanswered(work: (stage: Stage) => number | void, before?: (stage: Stage) => void): string {
  const stage = new Stage("g-counter", 3);
  before?.(stage);
  const call = stage.ask("n1", { kind: "read" });
  stage.fail(call, work(stage) ?? undefined, "no sum");
  return stage.transcript(
    proveUnavailable(stage.events, stage.operations, {
      summary: "1 of 1 operation did not succeed, but all must.",
      failed: stage.operations,
    }),
  );
}

const forward = { type: "forward", msg_id: 7 };

it("tells what a request waited for", () =>
  expectTranscripts("unanswered", {
    "a dropped message": () =>
      unanswered(
        (stage) => stage.lose("n1", "n0", forward),
        (stage) => stage.partition(["n0"], ["n1", "n2"]),
      ),
    "a dropped answer": () =>
      unanswered((stage) => {
        stage.pass("n1", "n0", forward);
        stage.partition(["n0"], ["n1", "n2"]);
        stage.lose("n0", "n1", { type: "forward_ok", in_reply_to: 7 });
      }),
    "a paused node": () =>
      unanswered(
        () => {},
        (stage) => stage.lab("pause", { node: "n1" }),
      ),
    "a paused peer": () =>
      unanswered(
        (stage) => stage.pass("n1", "n0", forward),
        (stage) => stage.lab("pause", { node: "n0" }),
      ),
    "an error of a service, and no answer": () =>
      unanswered((stage) => stage.use("n1", "seq-kv", { type: "read", key: "sum" }, { code: 20 })),
    "an error of a service, which is passed on": () =>
      unanswered((stage) => {
        stage.use("n1", "seq-kv", { type: "read", key: "sum" }, { code: 20 });
        return 13;
      }),
    "an error of a service, which belongs to another request": () =>
      unanswered((stage) => {
        stage.use("n1", "seq-kv", { type: "write", key: "sum", value: 1 });
        stage.use("n1", "seq-kv", { type: "read", key: "other" }, { code: 20 });
        return 13;
      }),
    "a refusal at once, while another request's message is under way": () =>
      unanswered((stage) => {
        stage.pass("n1", "seq-kv", { type: "read", key: "sum", msg_id: 7 });
        return 11;
      }),
    "a poll whose commit fails"() {
      const stage = new Stage("kafka", 1);
      const call = stage.ask("n0", { kind: "poll" });
      Object.assign(call.asked.detail!, { type: "commit_offsets" });
      stage.fail(call, 10);
      return stage.transcript(
        proveUnavailable(stage.events, stage.operations, {
          summary: "No poll succeeded in 1 attempt.",
          failed: stage.operations,
        }),
      );
    },
    "no handler": () => unanswered((stage) => void stage.local("n1", "log", { text: "unknown type: read" })),
  }));

const storm = (stage: Stage, advice = stormAdvice.node) =>
  proveStorm(stage.events, `The nodes sent too many messages. 9 wait to be read. ${advice}`);

function circle(body: { readonly type: string; readonly message?: number }, advice?: string): string {
  const stage = new Stage("broadcast", 3);
  for (let hop = 0; hop < 90; hop++) stage.pass(`n${hop % 3}`, `n${(hop + 1) % 3}`, { ...body, msg_id: hop });
  return stage.transcript(storm(stage, advice));
}

it("tells of crashes and storms", () =>
  expectTranscripts("breakdowns", {
    "a crash at a message"() {
      const stage = new Stage("broadcast", 2);
      stage.pass("n0", "n1", { type: "gossip", messages: null });
      stage.wait(3);
      stage.local("n1", "log", { text: "TypeError: messages is null" });
      const summary = "n1 ended with exit code 1. Its stderr ends with `TypeError: messages is null`.";
      const event = stage.local("n1", "misbehaved", { kind: "ended", text: summary, isFatal: true });
      return stage.transcript(proveCrash(stage.events, summary, event));
    },
    "a crash at the reply to a message without msg_id"() {
      const stage = new Stage("broadcast", 2);
      stage.pass("n1", "n0", { type: "broadcast", message: 0 });
      stage.pass("n0", "n1", { type: "broadcast_ok", in_reply_to: 0 });
      stage.wait(3);
      const summary = "n1 ended with exit code 1. Its stderr ends with `No handler`.";
      const event = stage.local("n1", "misbehaved", { kind: "ended", text: summary, isFatal: true });
      return stage.transcript(proveCrash(stage.events, summary, event));
    },
    "a message that goes round": () => circle({ type: "broadcast", message: 0 }),
    "a request that is forwarded for ever": () => circle({ type: "read" }, stormAdvice.forwarded),
    "two nodes that repeat a message on timers"() {
      const stage = new Stage("broadcast", 2);
      for (let retry = 0; retry < 90; retry++) {
        stage.pass("n0", "n1", { type: "gossip", message: 0 });
        stage.pass("n1", "n0", { type: "gossip", message: 0 });
        stage.wait(3);
      }
      return stage.transcript(storm(stage));
    },
    "a message that multiplies"() {
      const stage = new Stage("broadcast", 2);
      for (let hop = 0; hop < 40; hop++) {
        const [from, to] = [`n${hop % 2}`, `n${(hop + 1) % 2}`];
        stage.pass(from, to, { type: "gossip", message: 0 });
        stage.send(from, to, { type: "gossip", message: 0 });
      }
      return stage.transcript(storm(stage));
    },
    "retries without a pause"() {
      const stage = new Stage("broadcast", 2);
      for (let retry = 0; retry < 90; retry++) {
        stage.pass("n0", "n1", { type: "broadcast", message: 0, msg_id: retry });
        stage.wait(4);
      }
      return stage.transcript(storm(stage));
    },
  }));

it("does not call bodies the same when only their beginnings are recorded", () => {
  const stage = new Stage("broadcast", 2);
  for (let round = 0; round < 90; round++) {
    const send = stage.send("n0", "n1", { type: "gossip" });
    Object.assign(send.detail!, { body: '{"type":"gossip","messages":[1,2,', length: 9_000 + round });
  }
  const { text } = storm(stage);
  expect(text).toContain("A message of the type GOSSIP was sent at least 90 times.");
  expect(text).not.toContain("The same");
});
