/** Starts an algorithm as real processes, in place of the running cluster. */
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { confirm } from "../../base/ask.ts";
import { labStore, lacksCluster } from "../../base/store.ts";
import { closeErrors, showToast } from "../../base/toasts.ts";

/** It asks first if a cluster of something else would end. */
export async function startAlgorithm(params: CommandParams<"cluster.new">): Promise<void> {
  const { lab, run, backToLive, openPlace } = labStore.getState();
  const isOther = lab !== null && !lacksCluster({ lab }) && lab.cluster.algorithm === undefined;
  const question = {
    title: "Replace the running cluster?",
    text: "The lab has one cluster at a time. The recording and the data of this one are kept.",
    confirm: "Start the algorithm",
    isHarmless: true,
  };
  if (isOther && !(await confirm(question))) return;
  closeErrors();
  showToast({ level: "info", text: "The processes are starting." });
  if ((await run("cluster.new", params)) === undefined) return;
  openPlace("lab");
  backToLive();
}
