/** The PDF of a session with a load. */
import { expect, it } from "vitest";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { tableOfRow } from "../../../../shared/trace/impact/table.ts";
import { sessionOf } from "../../formats/export/sessions.ts";
import { layoutFlaws, wordsOf } from "../../improvised/episodes/check.ts";
import { measure } from "../../improvised/labels/measure.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it("begins with the fault tables, and has no page for requests to a dead node", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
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
  const tables = episodes.outline.rows.flatMap((row) => tableOfRow(row) ?? []);
  expect(tables).toHaveLength(2);
  for (const { headline, rows } of tables)
    for (const text of [
      headline,
      ...rows.map(({ label, cells }) => [label, ...cells.map((cell) => cell.text)].join(" ")),
    ])
      expect(wordsOf(first!)).toContain(text);
  expect([...layoutFlaws(first!)]).toEqual([]);
  expect(wordsOf(summary!)).toContain(`${next!.caption} (page 3)`);
  expect(wordsOf(next!)).toContain("page 3 of");
  // The first file of a folder of pictures is still the summary.
  expect(pagesOf(choice, measure, undefined, true)[0]!.draw().caption).toBe("Test");
});
