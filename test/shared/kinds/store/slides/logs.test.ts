/** The figure of the Raft logs, on the runs of the lessons. */
import { expect, it } from "vitest";
import { logsOf } from "../../../../../shared/kinds/store/slides/logs.ts";
import { lessonOf, measure } from "../../../pictures/slides/decks.ts";
import { layoutFaults, shapesOf, shotOf, textsOf } from "./raft/shots.ts";
import { textOf } from "../../../../assets/scenarios.ts";

const [kept, recovery, votes, figure8] = [
  "24-several-nodes-keep-the-data",
  "25-recovery-after-failures",
  "28-vote-not-durable",
  "29-figure-8",
];

const sentencesOf = (...given: Parameters<typeof logsOf>) =>
  logsOf(...given)
    .description.split(". ")
    .slice(1);

it("has the value and the term of each entry, and knows nothing of what comes later", () => {
  expect(sentencesOf({ indexes: [4, 5] }, shotOf(figure8, "third copy"))).toEqual([
    "S1 leader term 3: x = new of term 1 (not committed), no-op of term 3 (not committed)",
    "S2: x = new of term 1 (not committed), no-op of term 3 (not committed)",
    "S3: x = new of term 1 (not committed)",
    "S4: none of these entries",
    "S5: no-op of term 2 (not committed)",
  ]);
});

it("names an overwritten entry in the cell of each node that had it", () => {
  const figure = logsOf({ indexes: [4] }, shotOf(figure8));
  expect(figure.description).toContain(
    "S3: x = new of term 1 (lost), no-op of term 2 (committed). S4: no-op",
  );
  const texts = textsOf(figure).map(({ text }) => text);
  expect(texts.filter((text) => text === "was x = new")).toHaveLength(3);
  expect(texts).toContain("x = new was on 3 of 5");
});

it("counts the copies of the most widespread entry where the nodes disagree", () => {
  const texts = textsOf(logsOf({ indexes: [4] }, shotOf(figure8, "third copy"))).map(({ text }) => text);
  expect(texts.join(" ")).toContain("x = new on 3 of 5, not committed");
});

it("names the votes of the newest term on request", () => {
  const voters = sentencesOf({ votes: true }, shotOf(figure8, "elected")).map((row) => row.split(":")[0]);
  expect(voters).toEqual(["S1", "S2", "S3 voted for S5", "S4 voted for S5", "S5 leader term 4"]);
});

it("finds the writes of a key that the text of an entry shortens", () => {
  const key = "k".repeat(100);
  const { eventLog } = lessonOf(textOf(`${votes}.yaml`).replaceAll("key: seat", `key: ${key}`));
  const { description } = logsOf({ keys: [key] }, { ...shotOf(votes), eventLog, whole: eventLog });
  expect(description).toContain("= Ann");
  expect(description).not.toContain("no-op");
});

it("tells entries of one index and term apart where Raft is broken", () => {
  const figure = logsOf({}, shotOf(votes));
  expect(figure.description.split(". ").slice(1)).toEqual([
    "A leader term 3: seat = Ann (committed)",
    "B: seat = Ann (lost), seat = Bob (committed)",
    "C leader term 3: seat = Bob (committed)",
  ]);
  const fills = textsOf(figure).flatMap(({ text, fill }) => (text.startsWith("seat") ? fill : []));
  expect(new Set(fills)).toEqual(new Set(["value-1", "value-2"]));
});

it("folds the entries between those of a key, and a snapshot loses none", () => {
  expect(sentencesOf({ keys: ["stock"] }, shotOf(recovery, "B is back"))).toEqual([
    "A: stock = old (committed)",
    "B: snapshot, 4 entries, stock = new (committed)",
    "C down: snapshot, 4 entries, stock = new (committed)",
  ]);
  expect(sentencesOf({ keys: ["stock"] }, shotOf(recovery, "snapshot"))[0]).toBe("A: snapshot");
});

it("says a lesson's words only when their event has happened", () => {
  const say = { "C is answered": { text: "granted: {granted}" }, read: {} };
  expect(sentencesOf({ say }, shotOf(kept, "C asks")).slice(3)).toEqual([]);
  expect(sentencesOf({ say }, shotOf(kept)).slice(3)).toEqual(["B to C: granted: false", "C: read: paid"]);
});

it("ends a lost message between two rows, without an arrowhead", () => {
  const shot = shotOf(kept, "death", ["lost copy"]);
  const figure = logsOf({}, shot);
  const rowOf = (node: string) => textsOf(figure).find(({ text }) => text === node)!.at[1];
  const paths = shapesOf(figure).flatMap((shape) => (shape.kind === "path" && shape.target ? shape : []));
  expect(paths.map(({ isClosed }) => isClosed)).toEqual([undefined, undefined, undefined]);
  const [, end] = paths[0]!.points.at(-1)!;
  expect(end).toBeGreaterThan(rowOf("B") + 40);
  expect(end).toBeLessThan(rowOf("C") - 40);
});

it("leads from a cell to the event that appended it, and marks the cell when that is selected", () => {
  const shot = shotOf(figure8, "rival");
  const figure = logsOf({}, shot);
  const { id } = shot.labelled("rival")!;
  expect(textsOf(figure).find(({ text }) => text.startsWith("no-op"))!.target).toEqual({ kind: "event", id });
  const marked = (selected: number | null) =>
    shapesOf(figure, selected).filter(({ stroke }) => stroke === "accent");
  expect([marked(null).length, marked(id).length]).toEqual([0, 1]);
});

it("says so when a run has no Raft group", () => {
  const figure = logsOf({}, shotOf("12-quorum-not-linearizable"));
  expect(figure.draw({ width: 1024, height: 600, measure }, null).missing).toEqual([figure.description]);
  expect(figure.description).toBe("This run has no Raft group");
});

it.each([kept, recovery, votes, figure8])("of %s fits every size", (name) => {
  expect(layoutFaults(name)).toEqual([]);
});
