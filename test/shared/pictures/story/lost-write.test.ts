import { expect, test } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import { historyOf } from "../../improvised/picture.ts";
import { faults, User } from "../../improvised/session.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { storyOfKeys } from "./draw-story.ts";

test("the value that survives a lost write is not grey", async () => {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  const user = new User(lab, drawFrom(1));
  for (const act of [
    () => user.send("data.put", { node: "node-1", key: "k", value: "kept" }),
    () => faults.isolate(user, "node-1"),
    () => user.send("data.put", { node: "node-1", key: "k", value: "lost", w: 1 }),
    () => faults.wipe(user, "node-1"),
  ]) {
    void act();
    await lab.pass(1_000);
  }
  const { bands } = storyOfKeys(historyOf({ events: lab.recorded() }), ["k"]);
  const colours = bands.map(({ values }) => values.map(({ text, tone }) => `${text} ${tone}`).join());
  expect(new Set(colours)).toEqual(new Set(["kept value-1", "lost value-2"]));
});
