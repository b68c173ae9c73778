/** The timeline draws the majorities on which a Raft cluster acts. */
import { describe, expect, it } from "vitest";
import type { Mark } from "../../../../shared/pictures/story/types.ts";
import { fieldOf } from "../../../../shared/events/typed.ts";
import { played } from "../../explain/causes/played.ts";
import { storyOfKeys } from "./draw-story.ts";

describe("the story of five Raft nodes", () => {
  const { eventLog } = played("old/06-last-write-wins-loses", 1, (source) =>
    Object.assign(source, {
      cluster: {
        nodes: ["A", "B", "C", "D", "E"],
        replication: { consistency: "strong", raft: { electionTimeout: "10m", preVote: false } },
      },
      steps: [
        { do: { transfer: { to: "A" } } },
        { after: "200ms", do: { campaign: { node: "B" } } },
        { after: "200ms", do: { put: { node: "B", key: "k", value: "tea" } } },
        { after: "200ms", do: { get: { node: "C", key: "k" } } },
      ],
      label: {},
      expect: [{ operations: { outcome: "ok", count: 2 } }],
    }),
  );
  const { marks, arrows } = storyOfKeys(eventLog, ["k"], { showsMajorities: true });
  const atLeader = (name: string) =>
    marks.findLast(({ node, events }) => node === "B" && events.some((event) => event.name === name))!;
  const arrowsOf = (name: string) => arrows.filter(({ to }) => to.events[0]!.name === name);
  /** The nodes that are drawn to get this message from B, and to answer by the time of the mark. */
  const answering = (question: string, answer: string, decided: Mark) =>
    new Set(
      arrowsOf(answer)
        .filter(({ to }) => to.node === "B" && to.x <= decided.x)
        .filter(({ from }) => arrowsOf(question).some(({ to }) => to === from))
        .map(({ from }) => from.node),
    );

  it("has the two votes that elect the leader with its own", () => {
    const won = marks.findLast(({ events }) => events.some((event) => fieldOf(event, "role") === "leader"))!;
    expect(answering("VOTE", "VOTE_REPLY", won).size).toBe(2);
  });

  it("has the two acknowledgements that commit a write, and no later ones", () => {
    expect(answering("APPEND", "APPEND_ACK", atLeader("reply")).size).toBe(2);
    expect(arrowsOf("APPEND_ACK")).toHaveLength(2);
  });

  it("has the question for a read index, and the two nodes that confirm the leader", () => {
    expect(arrowsOf("READ_INDEX").map(({ from, to }) => [from.node, to.node])).toEqual([["C", "B"]]);
    expect(answering("HEARTBEAT", "HEARTBEAT_ACK", atLeader("READ_INDEX_REPLY")).size).toBe(2);
  });
});
