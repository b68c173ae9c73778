/** What a user types as a program, and the sentences for files that cannot run. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { commandOf, resolveCommand } from "../../../../../main/kinds/program/lab/command.ts";
import { problemOfProgram } from "../../../../../main/lab/hosting/executable.ts";
import { commandText } from "../../../../../shared/text/command-text.ts";
import { temporaryDir } from "../../../lab/temporary.ts";

function folderWith(files: Readonly<Record<string, string | Buffer>>, mode = 0o755): string {
  const folder = temporaryDir();
  mkdirSync(join(folder, "my dir"));
  mkdirSync(join(folder, "module"));
  for (const [name, contents] of Object.entries(files)) writeFileSync(join(folder, name), contents, { mode });
  return folder;
}
const script = "#!/bin/sh\n";
const elfFor = (machine: number) =>
  Buffer.concat([Buffer.from("\u007FELF"), Buffer.alloc(14), Buffer.of(machine, 0)]);

describe.skipIf(process.platform === "win32")("a typed program", () => {
  it.each([
    ["node.sh", [], ["@/node.sh"]],
    ["./node.sh", ["-v", "data.json"], ["@/node.sh", "-v", "@/data.json"]],
    ["my dir/it's", [], ["@/my dir/it's"]],
    ["'my dir/run' --x=data.json", [], ["@/my dir/run", "--x=@/data.json"]],
    ["sh node.sh fast", [], ["sh", "@/node.sh", "fast"]],
    ['sh "my dir/run"', [], ["sh", "@/my dir/run"]],
    ["sh", ["-m", "module", "./module", "~x", ""], ["sh", "-m", "module", "@/module", "~x", ""]],
    ["sh", [], ["@/sh"]],
    ["plain.sh", [], ["@/plain.sh"]],
  ])("%s %j has whole paths", (bin, args, wanted) => {
    const files = {
      "node.sh": script,
      sh: script,
      "plain.sh": "ls",
      "data.json": "",
      "my dir/run": script,
      "my dir/it's": script,
    };
    const folder = folderWith(files);
    const command = commandOf(bin, args, folder);
    expect(command).toEqual(wanted.map((word) => word.replace("@", folder)));
    expect(resolveCommand(command, "/")).toEqual(command);
    expect(commandOf(commandText(command), [], "/")).toEqual(command);
  });

  it.each([
    [" ", "The program has no name"],
    [
      "/home/someone else/go/bin/echo",
      "There is no file /home/someone else/go/bin/echo: build the program first",
    ],
    ["pyton3 x.py", 'There is no program "pyton3" in'],
    ["sh missing.sh", "missing.sh: check the path after sh."],
    ["module", "module is a folder"],
    ["/dev/null", "is not a regular file"],
    ["empty", "empty is empty"],
    [
      "bare.py",
      'does not begin with a #! line that names its interpreter: add one, or give a command such as "python3 bare.py".',
    ],
    ["main.go", "is source code: build it"],
    ["crlf.py", "has Windows line endings"],
    ["bom.py", "has a byte order mark"],
    ["far.py", "this machine has no /opt/homebrew/bin/pithon"],
    ["env.py", "there is no pithon on the PATH"],
    ["x.jar", '"java -jar x.jar"'],
    ["\u001B[2J.py", "\\u001b[2J.py"],
  ])("%j is refused", (bin, sentence) => {
    const folder = folderWith({
      empty: "",
      "bare.py": "import sys\n",
      "main.go": "package main\n",
      "crlf.py": "#!/bin/sh\r\n",
      "bom.py": `\uFEFF${script}`,
      "far.py": "#!/opt/homebrew/bin/pithon\n",
      "env.py": "#!/usr/bin/env -S pithon -u\n",
      "x.jar": "PK\u0003\u0004\0",
    });
    expect(() => commandOf(bin, [], folder)).toThrow(sentence);
  });

  it("without the right to execute gets both ways out", () => {
    expect(() => commandOf("x.js", [], folderWith({ "x.js": script }, 0o644))).toThrow(
      'is not executable: run chmod +x on it, or give a command such as "node x.js".',
    );
  });

  it.each([
    ["x.py", "win32", '"python x.py"'],
    ["x", "win32", '"python node.py"'],
    ["x.py", "darwin", '"python3 x.py"'],
  ])("%s on %s is advised to be run as %s", (name, platform, example) => {
    const path = join(folderWith({ [name]: "import sys\n" }), name);
    expect(problemOfProgram(path, { platform, arch: "x64", hasEmulator: false })).toContain(example);
  });

  it.each([
    [elfFor(0x3e), "linux", null],
    [elfFor(0xb7), "linux", "is built for arm64 processors, and this one is x64"],
    [elfFor(0x3e), "darwin", "is a program for Linux, and this is macOS"],
    [Buffer.from("4d5a9000", "hex"), "linux", "is a program for Windows, and this is Linux"],
    [Buffer.from("cffaedfe", "hex"), "linux", "is a program for macOS, and this is Linux"],
    [Buffer.from(script), "win32", "Windows cannot start"],
  ])("of another machine is named (%#)", (bytes, platform, sentence) => {
    const problem = problemOfProgram(join(folderWith({ node: bytes }), "node"), {
      platform,
      arch: "x64",
      hasEmulator: false,
    });
    expect(problem).toEqual(sentence && expect.stringContaining(sentence));
  });
});
