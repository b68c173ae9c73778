import { expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { withEventClock } from "../../../../shared/pictures/story/counted.ts";
import { causalPastOf } from "../../../../shared/pictures/story/perspective.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import { trueEdgesOf, withTrueEdges } from "../../../../shared/pictures/story/true-past.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { recorded } from "../../trace/events.ts";

it("by the node's clock, a node's past has the marks that gossip has told it of since its own", async () => {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  await lab.call("data.put", { node: "node-2", key: "room", value: "tea" });
  await lab.pass(1_000);
  const { eventLog, causality } = recorded(lab.recorded());
  const story = storyOf(
    eventLog,
    withEventClock(eventLog, choose(eventLog, { keys: [asKey("room")] }), "node"),
  );
  let widened = 0;
  for (const node of story.nodes)
    for (let at = story.marks[0]!.lead.at - 50; at < eventLog.last; at += 50) {
      const latest = eventLog.lane(node).findLast((event) => event.at <= at && event.type !== "lost")!;
      const drawn = causalPastOf(story, node, at)!;
      const past = withTrueEdges(drawn, story, trueEdgesOf(eventLog, story, node, at));
      const known = story.marks.filter(({ events }) =>
        ["before", "same"].includes(causality.relation(events[0]!.id, latest.id)),
      );
      expect(story.marks.filter(past.includes).map(({ x }) => x)).toEqual(known.map(({ x }) => x));
      widened += known.length - story.marks.filter(drawn.includes).length;
    }
  expect(widened).toBeGreaterThan(0);
});
