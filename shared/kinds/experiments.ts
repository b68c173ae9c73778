/** Experiments: the same requests and faults under other settings. Only the store has them. */
export { type Column, columnsOf } from "./store/experiment/columns.ts";
export { cancelled, Experiments } from "./store/experiment/commands.ts";
export { columnFile, columnFileName } from "./store/experiment/file.ts";
export { type Planned, planScenario, planSession } from "./store/experiment/plan.ts";
export { measuredIn } from "./store/experiment/measured.ts";
export { lengthMsOf, seedFigures } from "./store/experiment/play.ts";
export { type Simulator, Trials } from "./store/experiment/trials.ts";
