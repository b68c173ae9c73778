import type { ClusterInfo, SessionInfo } from "../../shared/contract/state.ts";
import type { TidyPlan } from "../../shared/contract/tidy.ts";
import { mayRunCode, showFailure, startAgreed } from "../base/allow-code.ts";
import { confirm } from "../base/ask.ts";
import { liveKind } from "../base/kind-views.ts";
import { labStore, lacksCluster } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { readSessions } from "./sessions.ts";
import { bytesText, dateText, plural } from "../base/format.ts";

const usualEnding =
  "The cluster that runs now ends; its data and its recording are kept, and it can be resumed as well.";

/** Ends the running cluster and starts an earlier one again. */
export async function resumeCluster(cluster: ClusterInfo): Promise<void> {
  const fate = lacksCluster(labStore.getState())
    ? ""
    : labStore.getState().lab?.joined !== undefined
      ? " The lab stops watching the joined cluster, which goes on running."
      : ` ${liveKind().ending?.forResumed ?? usualEnding}`;
  const afresh = cluster.program ?? cluster.system?.kind;
  const yes = await confirm({
    title: `Resume the cluster of ${dateText(cluster.begunAt)}?`,
    text: `Its ${plural(cluster.nodes.length, "node")} start ${afresh === undefined ? "with the data they had" : `afresh as ${afresh}`}, in a new recording.${fate}`,
    confirm: "Resume it",
    isHarmless: true,
  });
  const { codeFiles } = cluster;
  if (yes && (codeFiles === undefined || (await mayRunCode("This cluster", codeFiles))))
    await resume(cluster.name, codeFiles);
}

async function resume(name: string, allowCode?: readonly string[]): Promise<void> {
  const { run, backToLive, openPlace } = labStore.getState();
  const { lab } = labStore.getState();
  const before = lab?.joined === undefined ? lab?.cluster.name : undefined;
  openPlace("lab");
  const { system } = (await run("cluster.list", {}))?.clusters.find((each) => each.name === name) ?? {};
  const params = { cluster: name, ...(allowCode && { allowCode }) };
  if ((await startAgreed("cluster.resume", params, system).catch(showFailure)) !== true) return;
  backToLive();
  await readSessions();
  if (before !== undefined && before !== "") offerBack("The earlier cluster runs again.", before);
}

/** Offers to return to the previous cluster after another one has replaced it. */
export function offerBack(text: string, before: string): void {
  const action = { label: "Resume the one before", run: () => void resume(before) };
  showToast({ level: "info", text, action });
}

/** Deletes the data that the plan names. If something cannot be deleted, shows the error and continues. */
export async function tidyUp({ clusters, sessions, bytes }: TidyPlan): Promise<void> {
  const { run, closeRecordings } = labStore.getState();
  closeRecordings(sessions.map(({ id }) => id));
  const answers: unknown[] = [];
  for (const { name } of clusters) answers.push(await run("cluster.delete", { cluster: name }));
  for (const { id } of sessions) answers.push(await run("session.delete", { session: id }));
  await readSessions();
  if (answers.every((answer) => answer !== undefined))
    showToast({ level: "info", text: `${bytesText(bytes)} of disk space were freed.` });
}

/** Why the cluster of a recording cannot be resumed; null when it can be. */
export function resumeProblem(session: SessionInfo, cluster: ClusterInfo | undefined): string | null {
  if (session.recording || cluster?.isRunning === true) return "This cluster runs now.";
  return cluster === undefined ? "The data of its cluster is not kept." : cluster.problem;
}
