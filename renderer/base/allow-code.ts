/** Asks before the lab runs code that a file mentions. The window itself never runs such code. */
import type { CommandName, CommandParams, CommandResults } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { isSystemFile } from "../../shared/text/code-file.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { confirm } from "./ask.ts";
import { labStore } from "./store.ts";
import { closeErrors, showToast } from "./toasts.ts";

type ScenarioCommand = Extract<CommandName, "scenario.start" | "scenario.record" | "hunt.start">;

/** `mentioner` names what mentions the files. */
export const mayRunCode = (mentioner: string, files: readonly string[]): Promise<boolean> =>
  confirm({
    title: files.length === 1 ? "Run this code?" : "Run these code files?",
    text: `${mentioner} refers to code that would run on the lab’s computer with all your rights. Run it only if you trust it.`,
    files,
    confirm: "Run the code",
  });

/** `opening` is a sentence that names the system file. */
const mayRunCommands = (opening: string, commands: readonly string[]): Promise<boolean> =>
  confirm({
    title: "Run these commands?",
    text: `${opening} Its commands and its driver would run on the lab’s computer with all your rights. Run them only if you trust the file.`,
    files: commands,
    confirm: "Run the commands",
  });

/** Calls a command that plays a scenario, and asks if the lab needs that. Resolves to undefined when the person declines. */
export async function callAgreed<Name extends ScenarioCommand>(
  command: Name,
  params: CommandParams<Name>,
): Promise<CommandResults[Name] | undefined> {
  const lab = labStore.getState().connection;
  if (lab === null) return undefined;
  try {
    return await lab.call(command, params);
  } catch (error) {
    if (!(error instanceof LabError) || error.code !== "needs_agreement") throw error;
    const { scenarios } = await lab.call("scenario.list", {});
    const { name, codeFiles } = scenarios.find(({ id }) => id === params.scenario) ?? {};
    if (codeFiles === undefined) throw error;
    const [first = "", ...commands] = codeFiles;
    const isAgreed = await (isSystemFile(first) && commands.length > 0
      ? mayRunCommands(`The scenario “${name}” names ${first}.`, commands)
      : mayRunCode(`The scenario “${name}”`, codeFiles));
    if (!isAgreed) return undefined;
    return lab.call(command, { ...params, allowCode: codeFiles });
  }
}

/** Like `callAgreed`, but a failure becomes a toast. */
export const runAgreed: typeof callAgreed = (command, params) =>
  callAgreed(command, params).catch(showFailure);

/**
 * Starts or resumes a cluster. If the lab needs an agreement to its system file, this shows the commands and asks.
 * Resolves to false when the person declines.
 */
export async function startAgreed<Name extends "cluster.new" | "cluster.resume">(
  command: Name,
  params: CommandParams<Name>,
  system: CommandParams<"system.describe"> | undefined,
): Promise<boolean> {
  const lab = labStore.getState().connection!;
  closeErrors();
  try {
    await lab.call(command, params);
  } catch (error) {
    if (!(error instanceof LabError) || error.code !== "needs_agreement" || system === undefined) throw error;
    const { kind, commands, version } = await lab.call("system.describe", system);
    if (!(await mayRunCommands(`${kind} is new to this lab, or it has changed.`, commands))) return false;
    await lab.call(command, { ...params, allowCode: [...(params.allowCode ?? []), version] });
  }
  return true;
}

/** For `catch`: the failure becomes a toast. */
export function showFailure(error: unknown): undefined {
  showToast({ level: "error", text: messageOf(error) });
}
