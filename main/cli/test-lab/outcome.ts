/** What a test gets of its run: the report as text, and for a failure a folder that no other run has. */
import { mkdtempSync } from "node:fs";
import { join, resolve } from "node:path";
import { reportLines } from "../../../shared/report/lines.ts";
import type { CommandFacts } from "../../../shared/report/run.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { type FinishedRun, reportOfRun } from "../../scenario/run-folder.ts";
import { makeDirectory } from "../../storage/make-directory.ts";
import type { NamedScenario } from "../kind-playing.ts";
import { runLines } from "../run/report.ts";
import { againCommand, withRunFolder } from "../run/scenario-run.ts";
import type { Opening, Outcome } from "./messages.ts";

type ToldRun = FinishedRun & { readonly told: CommandFacts };

export async function outcomeOf(named: NamedScenario, run: ToldRun, opening: Opening): Promise<Outcome> {
  const { verdict, results } = run.verdict;
  const judged = { verdict, evidence: results.flatMap(({ evidence }) => evidence ?? []) };
  const withoutFolder = (...notes: string[]) => {
    const text = [...reportLines(reportOfRun(run, run.told)), ...notes].join("\n");
    return { ...judged, text, folder: null, page: null };
  };
  if (verdict === "holds" && opening.keep !== true) return withoutFolder();
  try {
    const left = await leave(named, run, opening);
    return { ...judged, text: runLines(left).join("\n"), folder: left.folder, page: left.reportFile };
  } catch (error) {
    // A real run cannot be repeated, so its verdict must not depend on its folder.
    return withoutFolder(
      "",
      `The run could not be kept (${messageOf(error)}): name another folder as "out".`,
    );
  }
}

async function leave(named: NamedScenario, run: ToldRun, { kind, out = "lightcone-runs" }: Opening) {
  const { name, text, seed, told } = run;
  const words = name.toLowerCase().match(/[a-z\d]+/g) ?? ["run"];
  makeDirectory(resolve(out));
  const folder = mkdtempSync(resolve(out, `${words.join("-").slice(0, 60)}-`));
  // The steps of a test are in no file but the folder's.
  const played = { ...named, text, ...(kind === "system" && { file: join(folder, runFiles.scenario) }) };
  const again = {
    ...told.again,
    command: againCommand(run.world === "real" ? "run" : "simulate", played, seed),
  };
  const ended = { result: null, run: { ...run, told: { ...told, again } } };
  return (await withRunFolder(played, { seed, out: folder }, () => Promise.resolve(ended))).left;
}
