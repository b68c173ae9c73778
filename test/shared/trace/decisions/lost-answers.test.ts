/** A node that lacks an answer does not know what the other one has done. Its reason says only what has reached it. */
import { expect, it } from "vitest";
import { paperRaft } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import { decisionsAt, describeDecision } from "../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Instructor } from "../../lab/hand/instructor.ts";
import { simulatedLab } from "../../lab/hand/simulated.ts";

async function begin(...cluster: Parameters<Instructor["begin"]>): Promise<Instructor> {
  const by = new Instructor(simulatedLab(1, "real"));
  await by.begin(...cluster);
  return by;
}

async function sentencesOf(by: Instructor): Promise<string[]> {
  const eventLog = EventLog.of(await by.events());
  const decisions = eventLog.all.flatMap((event) => decisionsAt(eventLog, event));
  return [...new Set(decisions.map((each) => describeDecision(eventLog, each)))];
}

/** Lets time pass, and loses all messages, until the request has ended. */
async function timeOut(by: Instructor, request: { readonly outcome: unknown }): Promise<void> {
  while (request.outcome === "waits") {
    for (const { id } of (await by.lab.call("hand.set", { on: true })).waiting)
      await by.lab.call("hand.drop", { id });
    await by.pass();
  }
}

it("a coordinator does not deny a copy whose acknowledgement is lost", async () => {
  const by = await begin();
  const write = await by.put(1, "milk");
  await by.deliver("copy 1>2");
  await timeOut(by, write);
  expect(await sentencesOf(by)).toEqual(
    expect.arrayContaining([
      "node-2 stores “milk”: it had no version of cart.",
      "node-1 fails the write: W is 2, but it counts only node-1, and no response has come from node-2 or node-3 in time.",
    ]),
  );
});

it("a leader does not deny an acknowledgement that is lost", async () => {
  const by = await begin({ replication: { consistency: "strong", raft: paperRaft } });
  const write = await by.put(1, "milk");
  await by.deliver("entry 1>2");
  await timeOut(by, write);
  expect(await sentencesOf(by)).toEqual(
    expect.arrayContaining([
      "node-2 accepts entry 3 (milk): its log matches the leader's up to entry 2.",
      "node-1 sends entry 3 (milk) to node-2 again: node-2 has responded to a later heartbeat, but no acknowledgement has come.",
      "node-1 abandons the write: the request has timed out, and its entry is acknowledged only by node-1.",
    ]),
  );
});

it("a writer of the register does not deny an acknowledgement that is lost", async () => {
  const by = await begin({ kind: "register" });
  const write = await by.put(1, "red");
  await by.deliver("ask 1>2", "answer 2>1", "copy 1>2");
  await timeOut(by, write);
  expect(await sentencesOf(by)).toEqual(
    expect.arrayContaining([
      "node-2 keeps red: it had nothing.",
      "node-1 abandons the write: it has timed out, and counts only node-1, which is not a majority.",
    ]),
  );
});

it("a reader of the register does not say that all who have answered have the highest tag", async () => {
  const by = await begin({ kind: "register" });
  await by.put(1, "red");
  await by.deliver("ask 1>2", "answer 2>1");
  await by.get(3);
  await by.deliver("ask 3>1", "answer 1>3");
  expect(await sentencesOf(by)).toContain(
    "node-3 writes back red: the tag (1, node-1) is the highest in the responses of node-1 and node-3.",
  );
});
