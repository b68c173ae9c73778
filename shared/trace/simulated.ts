/** Recognises the session of a cluster that somebody worked on by hand in the simulator. It has no processes or files. */
import type { History } from "./history.ts";

export const isSimulatedLab = ({ lab }: History): boolean =>
  lab[0]?.name === "cluster" && lab[0].detail?.["simulated"] === true;
