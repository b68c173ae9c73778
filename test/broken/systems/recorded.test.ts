/** The cases of the table that are judged on a recorded run. */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { complaintAbout } from "./case.ts";
import { fileOf, judgeRecording, recordings } from "./recording.ts";
import { cases } from "./table.ts";

const recorded = cases.filter(({ isRecorded }) => isRecorded);

it.each(recorded.map((wanted) => [wanted.title, wanted.verdict, wanted] as const))(
  "%s is %s",
  (_title, _verdict, wanted) => {
    const outcome = judgeRecording(wanted);
    expect(complaintAbout(wanted, outcome), outcome.output).toBeUndefined();
    if (wanted.verdict !== "invalid") return;
    expect(outcome.explanation?.list?.rule).toMatch(/^These are /);
    expect(outcome.output).toMatch(/^(These are |why: +lightcone why run$)/m);
  },
);

it("each recording belongs to one case (npm run record:systems makes and deletes them)", () => {
  expect(readdirSync(recordings).sort()).toEqual(recorded.map(fileOf).sort());
});

it("each workload of the programs has a correct and a wrong case that run live", () => {
  const programs = cases.filter(({ kind }) => kind === "program");
  for (const [workload, ofWorkload] of Map.groupBy(programs, ({ title }) => title.split(":")[0])) {
    const live = ofWorkload.filter(({ isRecorded }) => !isRecorded).map(({ verdict }) => verdict);
    expect(live, workload).toEqual(expect.arrayContaining(["valid", "invalid"]));
  }
});
