/** A session in which passengers reserve one seat without having read it, so that their values are siblings. */
import { type Given, type Scene, sceneOf } from "../../../../renderer/timeline/story/scene.ts";
import { noAnnotations } from "../../../../shared/contract/annotations.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { latest } from "../../../../shared/pictures/story/picture/view.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { storyOfKeys } from "../../pictures/story/draw-story.ts";
import { historyOf } from "../picture.ts";
import { faults, User } from "../session.ts";
import { measure } from "./measure.ts";

/** Before the last write, node-3 is cut off. At the end, node-2 restarts without its clock. */
export async function seatStory(nodes: number, writes: number): Promise<Story> {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes, preset: "lab" });
  const [user, key] = [new User(lab, drawFrom(1)), "seat:12A"];
  for (let number = 1; number <= writes; number++) {
    if (number === writes) void faults.isolate(user, "node-3");
    await lab.pass(50);
    void user.send("data.put", {
      node: "node-1",
      key,
      context: {},
      value: `reserved for passenger number ${number}`,
    });
    await lab.pass(50);
  }
  void user.send("node.restart", { node: "node-2", clock: "lose" });
  await lab.pass(1_000);
  return storyOfKeys(historyOf({ events: lab.recorded() }), [key]);
}

export const sceneWith = (story: Story, more: Partial<Given> = {}): Scene =>
  sceneOf({
    story,
    view: latest,
    size: { width: 1050, height: 330, em: 13 },
    measure,
    annotations: noAnnotations,
    selected: [],
    marked: new Set(),
    hasCones: false,
    isComplete: false,
    cursor: null,
    ...more,
  });
