/**
 * What every kind of package must be able to do: the README's lab, hunt and real server, and each command that
 * `lightcone new` suggests. The tests of the packages run the quick ones, and ./main.ts runs all.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../main/client/main.ts";
import { asInstalled, textOfFile } from "../docs/guides/guide.ts";
import { marksOf, shellBlocks } from "../docs/shell-blocks.ts";
import { isMissing, isServerMissing } from "../installed.ts";
import type { InstalledCommand } from "./installed-command.ts";

interface FirstStep {
  readonly line: string;
  /** Whether it needs a program that this machine lacks. */
  readonly isSkipped?: (() => boolean) | undefined;
  readonly run: (command: InstalledCommand) => Promise<void>;
}

const withoutWindow = "--no-open --load 0";

function thingsToTry(): FirstStep[] {
  const blocks = shellBlocks(textOfFile("README.md")).filter(({ text }) =>
    /^lightcone (?:lab|hunt|run)\b/.test(asInstalled(text.trim())),
  );
  assert.equal(blocks.length, 3, "The README does not have a lab, a hunt and a real server.");
  return blocks.map((block) => {
    const line = asInstalled(block.text.trim());
    const { serves, exit } = marksOf(block);
    return {
      line,
      isSkipped: () => line.includes("redis-sentinel") && isServerMissing("redis-sentinel"),
      async run(command) {
        if (serves) return tryLiveLab(command, line);
        await command.run(line, exit);
        assert.notDeepEqual(globSync("**/report.html", { cwd: command.folder }), [], "There is no report.");
      },
    };
  });
}

/** Does by commands what the README does in the window: makes a conflict, and exports it with its explanation. */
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
  assert.match(readFileSync(join(command.folder, "conflict.pdf"), "latin1"), /^%PDF/);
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
  ...thingsToTry(),
  newWorkload,
  starter("system tiny", [0, 0, "serves"]),
  starter("application shop", [0, 1], () => isServerMissing("postgres")),
  starter("program echo.js", [0]),
  starter("program echo.py", [0], () => isMissing("python3")),
  starter("program echo.go", [0, 0], () => isMissing("go")),
  starter("algorithm lock", [0, 0, 1, "serves"]),
];
