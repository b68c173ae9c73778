/** The arrows of messages that wait in the lab. */
import { expect, it } from "vitest";
import { around, overlaps } from "../../../../shared/pictures/drawing/shapes.ts";
import { latest } from "../../../../shared/pictures/story/picture/view.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { drawn, storyOfKeys } from "./draw-story.ts";

async function writing(nodes: number, isStrong: boolean) {
  const lab = new DrivenLab();
  const write = { node: "node-1", key: "cart", ...(isStrong && { consistency: "strong" as const }) };
  await lab.call("cluster.new", { nodes, preset: "lab" });
  await lab.call("data.put", { ...write, value: "bread" });
  await lab.pass(100);
  await lab.call("hand.set", { on: true });
  void Promise.allSettled([lab.send("data.put", { ...write, value: "milk" })]);
  await lab.pass(100);
  const listed = () => lab.state().byHand!.waiting;
  const story = (key = "cart") => {
    const eventLog = new EventLog();
    eventLog.append(lab.recorded());
    const waiting = listed().map((message) => ({ ...message, id: String(message.id) }));
    return storyOfKeys(eventLog, [key], { isStrong, waiting });
  };
  const badges = (key?: string) =>
    drawn(story(key)).shapes.flatMap((shape) =>
      shape.kind === "box" && shape.target?.kind === "waiting" ? shape.box : [],
    );
  return { lab, listed, story, badges };
}

/** Whether a badge touches a selected mark that follows the last one on some lane, when the lanes are close together. */
function coversLaterMark(story: Story): boolean {
  const last = story.marks.at(-1)!;
  return story.nodes.some((node) => {
    const mark = { ...last, node, x: last.x + 1.5 };
    const longer = { ...story, marks: [...story.marks, mark] };
    const { shapes, rows, px } = drawn(longer, { selected: [mark] }, latest, { width: 1110, height: 120 });
    const ring = around([px(mark.x), rows.find(({ nodes }) => nodes.includes(node))!.y], 14);
    return shapes.some(
      (shape) => shape.kind === "box" && shape.target?.kind === "waiting" && overlaps(shape.box, ring),
    );
  });
}

it.each([false, true])("gives each message a badge, and then an arrow (strong: %s)", async (isStrong) => {
  const { lab, listed, story, badges } = await writing(5, isStrong);
  await lab.call("hand.duplicate", { id: listed()[0]!.id });
  while (listed().length > 0) {
    const boxes = badges();
    expect(boxes).toHaveLength(listed().length);
    expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
    expect(coversLaterMark(story())).toBe(false);
    const { id, messageId } = listed()[0]!;
    await lab.call("hand.deliver", { id });
    expect(story().arrows.map(({ to }) => to.events[0]!.message)).toContain(messageId);
  }
});

it("does not draw a message as lost ten minutes after its sender was killed", async () => {
  const { lab, listed, story, badges } = await writing(3, false);
  await lab.call("node.kill", { node: "node-1" });
  lab.lab.advance(600_000);
  await lab.call("hand.duplicate", { id: listed()[0]!.id });
  expect(story().stubs.map(({ fate }) => fate)).toEqual(["under way", "under way", "under way"]);
  expect(badges()).toHaveLength(3);
  expect(badges("another")).toEqual([]);
});
