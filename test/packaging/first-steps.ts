/**
 * What every kind of package must be able to do: the manual's first examples, and each command that
 * `lightcone new` suggests. The tests of the packages run the quick ones, and ./main.ts runs all.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../main/client/main.ts";
import { exampleNames, firstExample } from "../docs/first-examples.ts";
import { isMissing, isServerMissing } from "../installed.ts";
import type { InstalledCommand } from "./installed-command.ts";

interface FirstStep {
  readonly line: string;
  /** Whether it needs a program that this machine lacks. */
  readonly isSkipped?: (() => boolean) | undefined;
  readonly run: (command: InstalledCommand) => Promise<void>;
}

const withoutWindow = "--no-open --load 0";

function examplesOfManual(): FirstStep[] {
  return exampleNames.map(firstExample).map(({ line, serves, exit }) => ({
    line,
    isSkipped: () => line.includes("redis-sentinel") && isServerMissing("redis-sentinel"),
    async run(command) {
      if (serves) return tryLiveLab(command, line);
      await command.run(line, exit);
      assertWritten(command, /--output (\S+)/.exec(line)?.[1] ?? "**/report.html", /^<!doctype html>/i);
    },
  }));
}

function assertWritten({ folder }: InstalledCommand, pattern: string, beginning: RegExp): void {
  const [file] = globSync(pattern, { cwd: folder });
  assert.ok(file !== undefined, `There is no ${pattern}.`);
  assert.match(readFileSync(join(folder, file), "latin1").slice(0, 100), beginning);
}

/** Does by commands what the guides do in the window: makes a conflict, and exports it and the whole session. */
async function tryLiveLab(command: InstalledCommand, line: string): Promise<void> {
  await command.serve(`${line} ${withoutWindow}`, async () => {
    const lab = await connect({ dataDir: command.dataDir });
    await lab.call("partition.make", { kind: "halves" });
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 1 });
    await lab.call("data.put", { node: "node-5", key: "cart", value: "eggs", w: 1 });
    await lab.call("partition.heal", {});
    // A read may fail while the sides still take each other for dead.
    const read = () => lab.call("data.get", { node: "node-5", key: "cart", r: 3 }).catch(() => null);
    for (let tries = 0; tries < 120 && (await read())?.values.length !== 2; tries++) await sleep(500);
    lab.close();
  });
  const [session] = globSync("data/sessions/*.lightcone", { cwd: command.folder });
  assert.match(await command.run(`lightcone export ${session} --outline`), /conflict/i);
  await command.run(`lightcone export ${session} --output conflict.pdf`);
  assertWritten(command, "conflict.pdf", /^%PDF/);
  await command.run(`lightcone export ${session} --output session.html`);
  assertWritten(command, "session.html", /^<!doctype html>/i);
}

/** `ends` has an entry for each suggested command: its exit code, or "serves" for a lab. */
function starter(words: string, ends: readonly (number | "serves")[], isSkipped?: () => boolean): FirstStep {
  const line = `lightcone new ${words}`;
  return {
    line,
    isSkipped,
    async run(command) {
      const printed = await command.run(line);
      const suggested = printed.match(/(?<=^ {2})(?:lightcone|go) .*?(?= +# |$)/gm) ?? [];
      assert.equal(suggested.length, ends.length, printed);
      for (const [index, end] of ends.entries()) {
        if (end === "serves") await command.serve(`${suggested[index]} ${withoutWindow}`);
        else await command.run(suggested[index]!, end);
      }
    },
  };
}

/** It is quick, and needs much of a package: the library, the loader of plug-ins, a driver and a checker. */
export const newWorkload: FirstStep = starter("workload seats", [0, 0]);

export const firstSteps = (): FirstStep[] => [
  ...examplesOfManual(),
  newWorkload,
  starter("system tiny", [0, 0, "serves"]),
  starter("application shop", [0, 1], () => isServerMissing("postgres")),
  starter("program echo.js", [0]),
  starter("program echo.py", [0], () => isMissing("python3")),
  starter("program echo.go", [0, 0], () => isMissing("go")),
  starter("algorithm lock", [0, 0, 1, "serves"]),
];
