/** What the views derive from a trace of Raft, checked against what the nodes say in other events. */
import { describe, expect, it } from "vitest";
import { questionsAbout } from "../../../../../../shared/explain/causes/questions.ts";
import { carriesDataIn } from "../../../../../../shared/trace/order/data-messages.ts";
import { texts } from "../../../../../../shared/events/detail.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { Keyframes } from "../../../../../../shared/trace/state/keyframes.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { strongFlowOf } from "../../../../../../shared/kinds/store/trace/raft/flow.ts";
import { groupsOf } from "../../../../../../shared/kinds/store/trace/raft/groups.ts";
import { roleSpans, startsWithLog } from "../../../../../../shared/kinds/store/trace/raft/role-spans.ts";
import { raftMeaning, raftSentence } from "../../../../../../shared/kinds/store/trace/raft/sentences.ts";
import {
  foldRaft,
  noRaft,
  numberIn,
  type RaftMember,
  termAt,
} from "../../../../../../shared/kinds/store/trace/raft/state.ts";
import { strongVersions, versionAt } from "../../../../../../shared/kinds/store/trace/raft/versions.ts";
import { stormy } from "./stormy.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { played } from "../../../../explain/causes/played.ts";

const inquiry = stormy();
const { eventLog } = inquiry;

/** The events that fit, each with the state of its member just before it. There must be some. */
function moments(fits: (event: RecordedEvent) => boolean): [RecordedEvent, RaftMember][] {
  const found: [RecordedEvent, RaftMember][] = [];
  let state = noRaft;
  for (const event of eventLog.all) {
    if (fits(event))
      found.push([
        event,
        state.members.find(({ node, group }) => node === event.node && group === numberIn(event, "group"))!,
      ]);
    state = foldRaft(state, event);
  }
  expect(found.length).toBeGreaterThan(0);
  return found;
}

const isDone = ({ name, detail }: RecordedEvent) => name === "reply" && detail?.["ok"] === true;

describe("the state of Raft", () => {
  it("has the term, log and commit index that a leader puts into its messages", () => {
    for (const [send, member] of moments(({ name, type }) => name === "APPEND" && type === "send")) {
      expect(member).toMatchObject({
        role: "leader",
        term: numberIn(send, "term"),
        commit: numberIn(send, "commit"),
      });
      const previous = numberIn(send, "previousIndex");
      expect(termAt(member, previous)).toBe(previous === member.base ? null : numberIn(send, "previousTerm"));
    }
  });

  it("has an election timer that runs out when the node campaigns", () => {
    const timeouts = moments(({ detail }) => detail?.["role"] === "pre-candidate" && detail["term"] !== 0);
    for (const [{ at }, { dueAt }] of timeouts) expect(Math.abs(at - dueAt)).toBeLessThan(10);
  });

  it("has counted a majority of votes when a node becomes the leader", () => {
    for (const [, { granted, configuration }] of moments(({ detail }) => detail?.["role"] === "leader"))
      expect(granted.length).toBeGreaterThan(configuration.voters.length / 2);
  });

  it("has the value that each read returned", () => {
    for (const [reply, member] of moments((event) => isDone(event) && event.op === "get"))
      expect(versionAt(member, strongVersions(eventLog, reply.key!, reply.at))?.value ?? undefined).toBe(
        texts(reply.detail?.["values"])[0],
      );
  });

  it("has each node's own value where a lesson breaks Raft", () => {
    const broken = played("28-vote-not-durable").eventLog;
    const applied = broken.all.filter(({ name }) => name === "raft-apply");
    const { members } = modelAt(broken, null).raft;
    const versions = strongVersions(broken, asKey(texts(applied.at(-1)!.detail?.["keys"])[0]!), null);
    expect(members.map((member) => versionAt(member, versions)?.value)).toEqual(
      expect.arrayContaining(["Ann", "Bob"]),
    );
  });

  it("tells a restart with a log from a first start", () => {
    const starts = eventLog.all.filter(({ name }) => name === "start");
    expect([starts[0]!, starts.at(-1)!].map(({ node, at }) => startsWithLog(eventLog, node, at))).toEqual([
      false,
      true,
    ]);
  });

  it("is the same for a window that begins at a keyframe, and so are the leaders on the lanes", () => {
    const keyframes = new Keyframes({ delayMs: 100 });
    keyframes.take(eventLog.all);
    const { start, events } = JSON.parse(JSON.stringify(keyframes.newest())) as ReturnType<
      Keyframes["newest"]
    >;
    const late = new EventLog(start.opening);
    late.append(events, start.keyframe);
    const model = modelAt(eventLog, null);
    expect(modelAt(late, null).raft).toEqual(model.raft);
    for (const each of [eventLog, late]) {
      const open = each.lanes.flatMap((node) =>
        roleSpans(each, node)
          .spans.filter(({ to }) => to === null)
          .map(({ group, term }) => `${group} ${node} ${term}`),
      );
      expect(open.sort()).toEqual(
        groupsOf(model).map(({ number, leader }) => `${number} ${leader?.node} ${leader?.term}`),
      );
    }
  });
});

describe("the events of Raft", () => {
  it("all have a sentence", () => {
    const mute = eventLog.all.filter(
      (event) =>
        event.op === "consensus" &&
        event.type !== "lost" &&
        (raftSentence(event) ?? raftMeaning(event)) === null,
    );
    expect(new Set(mute.map(({ name }) => name))).toEqual(new Set());
  });

  it("count a heartbeat as a cause only when it brings a commit or confirms a read", () => {
    const heartbeats = eventLog.all.filter(({ name, type }) => name === "HEARTBEAT" && type === "receive");
    expect(
      new Set(heartbeats.filter(carriesDataIn(eventLog)).map(({ detail }) => detail?.["purpose"])),
    ).toEqual(new Set(["read", "commit"]));
    // The run is calm at its end, but for the final reads.
    const idle = heartbeats.filter(({ detail }) => detail?.["purpose"] !== "read");
    expect(idle.slice(-20).filter(carriesDataIn(eventLog))).toEqual([]);
  });

  it("lead from each request to the follower whose answer completed the majority", () => {
    for (const [reply] of moments(isDone)) {
      const { steps, decided, index } = strongFlowOf(eventLog, reply.request!)!;
      expect(decided!.at).toBeLessThanOrEqual(reply.at);
      expect(index).toBe(reply.op === "get" ? null : numberIn(reply, "index"));
      const answers = steps.flatMap(({ last, isLate }) => (isLate === false ? (last ?? []) : []));
      expect(answers.filter(carriesDataIn(eventLog)).length, JSON.stringify([reply, steps])).toBeGreaterThan(
        0,
      );
    }
  });
});

const asked = (of: typeof inquiry, kind: string) =>
  of.eventLog.all
    .filter(({ name }) => name === "reply")
    .flatMap((reply) => questionsAbout(of, reply))
    .filter((question) => question.kind === kind);

describe("why, for strong keys", () => {
  it("names the entry that a read saw", () => {
    const { event, explain } = asked(inquiry, "origin").findLast(
      (each) => numberIn(each.event, "version") > 0,
    )!;
    expect(explain().answer).toContain(
      `“${texts(event.detail?.["values"])[0]}”, as entry ${numberIn(event, "version")} of the Raft log`,
    );
  });

  it("traces each failed request to a fault or a snapshot", () => {
    const failures = asked(inquiry, "failed request");
    expect(failures.length).toBeGreaterThan(0);
    for (const { explain } of failures)
      expect(
        explain()
          .sentences.map(({ words }) => words)
          .join("\n"),
      ).toMatch(/The lab (partitioned|killed)|by a snapshot/);
  });

  it("finds stale reads only when reads skip the leader", () => {
    expect(asked(inquiry, "stale read")).toEqual([]);
    expect(asked(stormy("local"), "stale read")[0]?.explain().answer).toContain(
      "responded from its local state",
    );
  });
});
