/** `lightcone new system`, `lightcone new workload` and `lightcone new application`. */
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Command } from "commander";
import { badInput } from "../../../../shared/contract/errors.ts";
import { typedPath } from "../../../cli/arguments.ts";
import { commandLines, writeNew, writeNewFolder } from "../../../cli/new/files.ts";
import { refusing } from "../../../cli/refuse.ts";
import { installedPath } from "../../../files/installation.ts";
import { readText } from "../../../files/text.ts";
import { shellWord } from "../../../files/path.ts";
import { print } from "../../../terminal/print.ts";

export const newSystemCommand = (): Command =>
  new Command("system")
    .description(
      "Write a tiny replicated server, with its system file, driver and scenario, into the folder NAME",
    )
    .argument("<name>", "the name of the new folder", typedPath)
    .action(refusing(newSystem));

export const newWorkloadCommand = (): Command =>
  new Command("workload")
    .description("Write a workload, with a tiny booking service to run it against, into the folder NAME")
    .argument("<name>", "the name of the new folder", typedPath)
    .action(refusing(newWorkload));

export const newApplicationCommand = (): Command =>
  new Command("application")
    .description("Write a booking service on PostgreSQL, with two bugs to hunt, into the folder NAME")
    .argument("<name>", "the name of the new folder", typedPath)
    .action(refusing(newApplication));

const applicationFiles = {
  "server.mjs": "the service, to be replaced by yours",
  "schema.mjs": "its tables",
  "postgres.mjs": "a small client, in place of the package pg",
  "system.yaml": "how to start two instances and their database",
  "workload.ts": "the customers' requests, and the invariants",
  "storm.yaml": "the load and the faults",
};

const workloadFiles = {
  "workload.ts": "the operations, and which responses are correct",
  "server.mjs": "a booking service to run it against, to be replaced by yours",
  "system.yaml": "how to start a node of it",
  "storm.yaml": "a scenario, with a setting that turns on a bug",
};

const systemFiles = {
  "system.yaml": "how to start a node",
  "server.mjs": "the server, to be replaced by yours",
  "driver.mjs": "the lab's client for it",
  "stale-read.yaml": "a scenario",
};

/** `example` is a folder of the assets. Returns the lines that tell of it. */
function writeExample(folder: string, example: string, files: Readonly<Record<string, string>>): string[] {
  const name = basename(resolve(folder));
  if (!/^[\p{L}\d].{0,99}$/u.test(name) || /\.ya?ml$/i.test(name))
    throw badInput(`"${folder}" is not a name for a system: name a new folder, such as tiny.`);
  writeNewFolder(folder);
  for (const file of Object.keys(files)) {
    const text = readText(installedPath("assets", "systems", example, file), { bytesMax: 2 ** 16 })
      .replace(
        /(?<=\$schema=)\.\.\/\.\.\/(.+)/,
        (_, schema: string) => pathToFileURL(installedPath("assets", schema)).href,
      )
      .replace(
        /^name: tiny$/m,
        () =>
          `name: ${/^[a-z][\w-]*$/i.test(name) && !/^(true|false|null)$/i.test(name) ? name : JSON.stringify(name)}`,
      );
    writeNew(join(folder, file), text);
  }
  return [
    `Wrote ${folder}. It runs as it is.`,
    ...Object.entries(files).map(([file, about]) => `  ${file.padEnd(15)}  ${about}`),
    "Try:",
  ];
}

function newApplication(folder: string): void {
  const word = (file: string) => shellWord(join(folder, file));
  print(
    ...writeExample(folder, "new-application", applicationFiles),
    ...commandLines([
      [`validate ${word("system.yaml")}`, "the commands that would run"],
      [`hunt ${word("storm.yaml")} --allow-code --minimise 0`, "a seat is sold twice"],
    ]),
    `The tutorial is ${installedPath("docs", "tutorials", "first-application.md")}`,
  );
}

function newWorkload(folder: string): void {
  const word = (file: string) => shellWord(join(folder, file));
  print(
    ...writeExample(folder, "new-workload", workloadFiles),
    ...commandLines([
      [`run ${word("storm.yaml")} --allow-code --out ${word("run")}`, "clients book seats during faults"],
      [`check ${word("run")} --model ${word("workload.ts")}`, "judge that run again"],
    ]),
    `The manual is ${installedPath("docs", "own-workloads.md")}`,
  );
}

function newSystem(folder: string): void {
  const word = (file: string) => shellWord(join(folder, file));
  print(
    ...writeExample(folder, "new", systemFiles),
    ...commandLines([
      [`validate ${word("system.yaml")}`, "the commands that would run"],
      [`run ${word("stale-read.yaml")} --allow-code`, "a partition makes a read stale"],
      [`lab --system ${word("system.yaml")}`, "the cluster in the window"],
    ]),
    `The manual is ${installedPath("docs", "system-files.md")}`,
  );
}
