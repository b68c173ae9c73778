/** The PDF of a session with a load. */
import { expect, it } from "vitest";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { phaseTable } from "../../../../shared/trace/impact/phase-table.ts";
import { phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { sessionOf } from "../../formats/export/sessions.ts";
import { layoutFlaws, wordsOf } from "../../improvised/episodes/check.ts";
import { measure } from "../../improvised/labels/measure.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it("begins with the table of phases, and has no page for requests to a dead node", async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.pass(1_000);
  await lab.call("pace.set", { pace: "real" });
  await lab.call("load.set", { running: true, opsPerSecond: 10 });
  await lab.pass(2_000);
  await lab.call("node.kill", { node: "node-2" });
  await lab.pass(2_000);
  await lab.call("node.restart", { node: "node-2" });
  await lab.pass(2_000);
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.pass(4_000);
  const episodes = episodesIn(sessionOf(lab.recorded()), []);
  const titlesOf = (ids: readonly string[]) => episodes.withIds(ids).map(({ title }) => title);
  expect(titlesOf(episodes.defaultIds).join()).toContain("at node-2: failed");
  expect(titlesOf(episodes.pdfIds).join()).not.toContain("at node-2: failed");

  const choice = { title: "Test", episodes, ids: episodes.pdfIds };
  const [first, summary, next] = pagesOf(choice, measure).map(({ draw }) => draw());
  const { columns, rows } = phaseTable(phasesIn(episodes.inquiry.eventLog));
  expect(columns.map(({ name }) => name)).toEqual(["normal", "node-2 down", "normal", "node-1 cut off"]);
  for (const texts of [
    columns.map(({ name }) => name),
    ...rows.map(({ label, cells }) => [label, ...cells.map((cell) => cell.text)]),
  ])
    expect(wordsOf(first!)).toContain(texts.filter(Boolean).join(" "));
  expect(wordsOf(first!)).toContain("Conditions: slow motion");
  expect(wordsOf(first!), "no request ran in slow motion").not.toContain("At real speed");
  expect([...layoutFlaws(first!)]).toEqual([]);
  expect(wordsOf(summary!)).toContain(`${next!.caption} (page 3)`);
  expect(wordsOf(next!)).toContain("page 3 of");
  // The first file of a folder of pictures is the summary.
  expect(pagesOf(choice, measure, undefined, true)[0]!.draw().caption).toBe("Test");
});
