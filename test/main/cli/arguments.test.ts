/** What holds for the words of every command: a path may begin with `~`, a choice may have other letters. */
import { homedir } from "node:os";
import { join } from "node:path";
import type { Argument, Command, Option } from "commander";
import { describe, expect, it } from "vitest";
import { lightconeProgram } from "../../../main/cli/program.ts";

const { commands } = await lightconeProgram();

/** What `--help` calls a value that is not a path. Whatever has another name is taken for one. */
const others =
  "address age amount boolean by budget cluster count duration fd format from=to hash host:port i/n id id=host:port json host key kind length mode ms name node number op port position preset program range runs setting size time value when command params event other query regex action text names numbers events".split(
    " ",
  );

/** `--data-dir <dir>`, `<history>`: the word in brackets. */
const valueOf = (each: Option | Argument): string | undefined =>
  "flags" in each ? /[<[](.+)[>\]]/.exec(each.flags)?.[1] : each.name();

const pathsOf = (command: Command) =>
  [...command.options, ...command.registeredArguments].filter((each) => {
    const value = valueOf(each);
    return value !== undefined && !others.includes(value);
  });

const parsed = (each: Option | Argument, text: string, before: unknown): unknown =>
  each.parseArg?.(text, before as never);

describe.each(commands.map((command) => [command.name(), command] as const))("%s", (_, command) => {
  it("shows each default as one would type it", () => {
    const defaults = command
      .helpInformation()
      .replace(/\s+/g, " ")
      .matchAll(/default: ([^,)]*)/g);
    for (const [, words] of defaults) expect(words).not.toMatch(/^["{[]|^null$|^$/);
  });

  it.each(pathsOf(command).map((each) => ["flags" in each ? each.flags : each.name(), each] as const))(
    "takes ~ for the home folder in %s",
    (_, each) => {
      if (valueOf(each) === "name=file") {
        // A node takes these apart with its other options.
        if (command.name() !== "node")
          expect(parsed(each, "union=~/u.js", {})).toEqual({ union: join(homedir(), "u.js") });
        return;
      }
      expect([parsed(each, "~/x", undefined)].flat()).toEqual([join(homedir(), "x")]);
      expect(() => parsed(each, "~ann/x", undefined)).toThrow(
        expect.objectContaining({ code: "commander.invalidArgument" }),
      );
    },
  );
});

it("finds the paths there are", () => {
  const found = commands.flatMap((command) =>
    pathsOf(command).map((each) => `${command.name()} ${valueOf(each)}`),
  );
  expect(found).toEqual(
    expect.arrayContaining([
      "lab dir",
      "node dir",
      "node yaml",
      "node path",
      "check history",
      "hunt scenario",
      "hunt folder",
      "validate path",
      "restore snapshot",
      "snapshot data-dir",
    ]),
  );
});

describe("a choice", () => {
  const preset = commands
    .find((command) => command.name() === "lab")!
    .options.find(({ long }) => long === "--preset")!;

  it.each([["LAN"], ["lan"], ["Lan"]])("is found as %s", (text) =>
    expect(parsed(preset, text, "lab")).toBe("lan"),
  );

  it("that there is not names the nearest", () => {
    expect(() => parsed(preset, "lxn", "lab")).toThrow(
      'Allowed choices are lab, lan, classroom: did you mean "lan"?',
    );
  });
});
