/** What can be checked of the image, the Compose file and the manifests without an engine. */
import { globSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { lightconeProgram } from "../../main/cli/program.ts";
import { textOfFile } from "../docs/guides/guide.ts";

const filesLike = (pattern: string) => globSync(pattern, { cwd: join(import.meta.dirname, "../..") });

/** All first groups of a pattern in these files, outside of comments. */
const found = (files: readonly string[], pattern: RegExp): string[] =>
  files.flatMap((file) =>
    [
      ...textOfFile(file)
        .replaceAll(/^ *#.*/gm, "")
        .matchAll(pattern),
    ].map(([, group]) => group!),
  );

const { commands: subcommands } = await lightconeProgram();
const flagsOf = (name: string) =>
  subcommands.find((command) => command.name() === name)!.options.map(({ long }) => long);

it("the image's label and its tag in the manifests are the version", () => {
  const { version } = JSON.parse(textOfFile("package.json")) as { version: string };
  expect(found(["Dockerfile"], /image\.version="(.+?)"/g)).toEqual([version]);
  expect(new Set(found(filesLike("assets/deploy/**/*.yaml"), /image: \S*lightcone:(\S+)/g))).toEqual(
    new Set([version]),
  );
});

it("each variable for a node is one of its flags", () => {
  const files = ["Dockerfile", "compose.yaml", ...filesLike("assets/deploy/{store,tls}/*.yaml")];
  const flags = found(files, /\bLIGHTCONE_(\w+)/g).map(
    (name) => `--${name.toLowerCase().replaceAll("_", "-")}`,
  );
  expect(flags).toContain("--on-terminate");
  expect(flagsOf("node")).toEqual(expect.arrayContaining(flags));
});

it("no shipped file allows faults", () => {
  const files = ["Dockerfile", "compose.yaml", ...filesLike("assets/deploy/**/*.yaml")];
  expect(found(files, /(allow.faults)/gi)).toEqual([]);
});

it("the lab of the Compose file gets only flags that it has", () => {
  const flags = found(["compose.yaml"], /^ +- (--[\w-]+)/gm);
  expect(flags).toContain("--join");
  expect(flagsOf("lab")).toEqual(expect.arrayContaining(flags));
});
