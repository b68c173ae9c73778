/** The judges of the expectations that only programs have. */
import type { JudgeEntry } from "../../../scenario/expectations/subject.ts";
import { judgeFigures } from "./judge-figures.ts";
import { judgeWorkload } from "./workload.ts";

export const programJudges: {
  readonly workload: JudgeEntry<"workload">;
  readonly figures: JudgeEntry<"figures">;
} = {
  workload: { judge: judgeWorkload, reads: "calls", seesEnding: true },
  figures: { judge: judgeFigures, reads: "calls", seesEnding: true },
};
