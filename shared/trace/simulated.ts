/** Recognises the session of a cluster that somebody worked on by hand in the simulator. It has no processes or files. */
import type { History } from "./history.ts";
import { detailOf } from "./typed.ts";

export const isSimulatedLab = ({ lab }: History): boolean => detailOf(lab[0], "cluster").simulated === true;
