/** Saves a session as a scenario, and plays a scenario file that somebody drops or chooses. */
import { pieceBytes } from "../../shared/contract/transfer.ts";
import { hasScenarioEnding } from "../../shared/scenario/recognise.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { labStore } from "../base/store.ts";
import { closeToast, showToast, useToasts } from "../base/toasts.ts";
import { pieceOf } from "../base/host/transfer.ts";
import { startRun } from "../scenarios/studio.ts";
import { exportSession, save, savesLoad } from "./export.ts";

export const saveScenario = (): Promise<boolean> => exportSession("scenario", { load: savesLoad() }, save);

/** The code among the files, for a lab that cannot look for it beside the scenario. It travels in one message with that. */
function codeBeside(scenario: File, files: readonly File[]): Promise<{ name: string; content: string }[]> {
  const code = files.filter((file) => file !== scenario && isCodeFile(file.name));
  if (code.reduce((sum, { size }) => sum + size, scenario.size) > pieceBytes)
    throw new Error(
      `The code is too large to drop: write its full path into ${scenario.name}, and drop only that.`,
    );
  return Promise.all(code.map(async (file) => ({ name: file.name, content: await pieceOf(file, 0) })));
}

/** Resolves to false when the files are something else. Rejects with the mistake in a scenario, and its line. */
export async function playIfScenario(files: readonly File[]): Promise<boolean> {
  const file = files.length === 1 ? files[0] : files.find(({ name }) => hasScenarioEnding(name));
  if (file === undefined) return false;
  if (file.size > pieceBytes) {
    if (hasScenarioEnding(file.name))
      throw new Error(`${file.name} is larger than any scenario: choose another file.`);
    return false;
  }
  const { connection, files: host } = labStore.getState();
  const path = host?.pathOf?.(file);
  const beside = path === undefined ? { code: await codeBeside(file, files) } : { path };
  const opened = { name: file.name, content: await pieceOf(file, 0), ...beside };
  const { scenario } = await connection!.call("scenario.open", opened);
  if (scenario === null) return false;
  // The mistake in an earlier version of the file has been corrected.
  for (const { id, text } of useToasts.getState().toasts)
    if (text.startsWith(`${file.name}:`)) closeToast(id);
  const { scenarios } = await connection!.call("scenario.list", {});
  const { isOnlyReal = false, codeFiles = [] } = scenarios.find(({ id }) => id === scenario) ?? {};
  const used = new Set([file.name, ...codeFiles.map((each) => each.split(/[/\\]/).at(-1))]);
  const others = files.every(({ name }) => used.has(name))
    ? ""
    : " The other files were not opened: drop them one by one.";
  const where = isOnlyReal ? "on real processes" : "in the simulator";
  if (await startRun(scenario, isOnlyReal ? "real" : "simulated", 1))
    showToast({ level: "info", text: `Playing ${file.name} ${where}.${others}` });
  return true;
}
