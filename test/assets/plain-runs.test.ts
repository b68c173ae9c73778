/** The lessons that show a protocol's plain run: each click delivers one message, and the nodes' states stand beside it. */
import { describe, expect, it } from "vitest";
import type { Diagram } from "../../shared/pictures/slides/diagram/diagram.ts";
import type { Slide } from "../../shared/pictures/slides/types.ts";
import { stepOf } from "../../shared/trace/steps.ts";
import { lessonOf } from "../shared/pictures/slides/decks.ts";
import { textOf } from "./scenarios.ts";

/** What each click delivers. A click that delivers none begins something at a node. */
const lessons = {
  "48-raft-election.yaml": "B, VOTE B>A, VOTE B>C, VOTE_REPLY A>B, VOTE_REPLY C>B, APPEND B>A, APPEND B>C",
  "49-raft-log.yaml":
    "B, APPEND B>A, APPEND B>C, APPEND_ACK A>B, APPEND_ACK C>B, B, HEARTBEAT B>A, HEARTBEAT B>C",
  "50-paxos-chooses-a-value.yaml":
    "A, PREPARE A>A, PROMISE A>A, PREPARE A>B, PREPARE A>C, PROMISE B>A, ACCEPT A>A, ACCEPTED A>A, PROMISE C>A, " +
    "ACCEPT A>B, ACCEPT A>C, ACCEPTED B>A, ACCEPTED C>A, CHOSEN A>B, CHOSEN A>C",
  "51-two-phase-commit-without-a-crash.yaml":
    "Coordinator, PREPARE Coordinator>A, PREPARE Coordinator>B, VOTE A>Coordinator, VOTE B>Coordinator, " +
    "DECISION Coordinator>A, DECISION Coordinator>B",
};

const diagramOn = (slide: Slide) => slide.panels()[0]!.figure as Diagram;

describe.each(Object.entries(lessons))("%s", (file, expected) => {
  it.each([1, 2, 3])("has one message for each click, and marks what it changed (seed %i)", (seed) => {
    const { deck, eventLog } = lessonOf(textOf(file), seed);
    const slides = deck.slides.filter(({ kind }) => kind === "scene" || kind === "step");
    // The store's gossip about its members is not part of Raft.
    const arrivals = eventLog.all.filter(
      (event) => event.type === "receive" && (event.op !== "membership" || event.detail?.["group"] === 0),
    );
    const clicks = slides.slice(1).map((slide, index) => {
      const [before, { caption }] = [slides[index]!, slide];
      const step = stepOf(eventLog, eventLog.event(slide.events[0]!)!);
      const [cause] = step;
      const last = Math.max(...before.events);
      const arrived = arrivals.filter(({ id, at }) => at >= before.at! && id > last && id <= cause!.id);
      expect(arrived, caption).toEqual(cause!.type === "receive" ? [cause] : []);

      const { story, cards } = diagramOn(slide);
      expect(story.marks.at(-1), caption).toBe(story.markOf.get(slide.events[0]!));
      for (const arrival of arrived) expect(story.arrows.at(-1)!.to.events, caption).toContain(arrival);

      expect(cards).toHaveLength(3);
      for (const [row, { lines }] of cards.entries())
        for (const [place, line] of lines.entries()) {
          const old = diagramOn(before).cards[row]!.lines[place];
          const differs = JSON.stringify(line?.value) !== JSON.stringify(old?.value);
          expect(line?.isChanged ?? false, `${caption} ${line?.name}`).toBe(differs);
        }
      return cause!.type === "receive" ? `${cause!.name} ${cause!.peer}>${cause!.node}` : cause!.node;
    });
    expect(clicks.join(", ")).toBe(expected);
  });
});
