/** A default that a command applies after parsing is in its help and in the surface, with the value that the code uses. */
import type { Command } from "commander";
import { expect, it, onTestFinished } from "vitest";
import { realSeeds } from "../../../main/cli/hunt/real.ts";
import { fullName } from "../../../main/cli/help.ts";
import { lightconeProgram } from "../../../main/cli/program.ts";
import { retainedBytesDefault } from "../../../main/storage/log/dropping.ts";
import { segmentBytesDefault } from "../../../main/storage/log/file-log-source.ts";
import { parseLogRetention, parseSegmentSize } from "../../../shared/contract/storage.ts";
import { usualBounds } from "../../../shared/kinds/algorithm/explore/bounds.ts";
import { keyDefaults } from "../../../shared/workloads/key-pool.ts";
import { inProcess } from "../../command/in-process.ts";
import { subcommands } from "../../docs/references/commands.ts";
import { breaksBetween } from "./breaks.ts";
import { lateDefaultOf, readCommand } from "./read/commands.ts";
import { type Surface, SurfaceBuilder } from "./surface.ts";

const flagsOf = (program: Command) =>
  subcommands(program).flatMap((command) =>
    command.options.map((option) => ({ place: `${fullName(command)} ${option.long}`, command, option })),
  );

const flagAt = (program: Command, place: string) => flagsOf(program).find((flag) => flag.place === place)!;

function surfaceOf(program: Command): Surface {
  const builder = new SurfaceBuilder();
  builder.surface.accepted["command line?"] = readCommand(builder, "lightcone", program);
  return builder.surface;
}

const today = await lightconeProgram();
const stated = (place: string): string => lateDefaultOf(flagAt(today, `lightcone ${place}`).option);

it.each([
  ["explore --actions", usualBounds, { actions: 3 }, "it grows from 3"],
  ["explore --waiting", usualBounds, { waiting: 3 }, "it grows from 3"],
  ["explore --depth", usualBounds, { depth: 50 }, "it grows from 50"],
  ["hunt --seeds", realSeeds, { to: 5 }, "on real processes without --time: 1..5"],
  ["maelstrom test --key-count", keyDefaults, { keyCount: 3 }, "3"],
])(
  "another value in the code of %s changes the help, and breaks the surface",
  async (flag, values, change, text) => {
    const before = { ...values };
    onTestFinished(() => void Object.assign(values, before));
    Object.assign(values, change);
    const changed = await lightconeProgram();
    const { command, option, place } = flagAt(changed, `lightcone ${flag}`);
    expect(command.createHelp().optionDescription(option)).toContain(`${text})`);
    expect(breaksBetween(surfaceOf(today), surfaceOf(changed))).toEqual([
      `${place} after parsing had the default ${stated(flag)}, and has ${text} now`,
    ]);
  },
);

it.each(["explore --actions", "explore --jobs", "hunt --budget", "hunt --jobs"])(
  "the surface breaks when %s loses its default, but not when it gets one",
  async (flag) => {
    const without = await lightconeProgram();
    flagAt(without, `lightcone ${flag}`).option.description = "a number";
    expect(breaksBetween(surfaceOf(today), surfaceOf(without))).toEqual([
      `lightcone ${flag} after parsing is gone`,
    ]);
    expect(breaksBetween(surfaceOf(without), surfaceOf(today))).toEqual([]);
  },
);

it("no flag states a default in a form that the surface would miss", () => {
  const missed = flagsOf(today).filter(({ option }) =>
    /\bby default|\bdefaults? (is|to)\b|default:|unless given/i.test(
      option.description.replaceAll(/\(default\b[^)]+\)/g, ""),
    ),
  );
  expect(missed.map(({ place }) => place)).toEqual([]);
});

it("an exploration has the time that its help states", () => {
  const bounds = ["actions", "timeouts", "crashes"].map((name) => `--${name}=0`);
  const { limits } = JSON.parse(inProcess(["explore", "two-phase-commit", ...bounds, "--json"]).stdout) as {
    limits: { timeMs: number };
  };
  expect(`${limits.timeMs / 60_000}m`).toBe(stated("explore --time"));
});

it.each(["lab", "node"])("a log has the segments and the retention that the help of %s states", (command) => {
  expect(parseSegmentSize(stated(`${command} --segment-size`))).toBe(segmentBytesDefault);
  expect(parseLogRetention(stated(`${command} --log-retention`))).toBe(retainedBytesDefault);
});
