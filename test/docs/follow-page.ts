/** Follows a page of the manual on this machine, as the words after its `sh` say (shell-blocks.ts). */
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it, type TestContext } from "vitest";
import { reservePorts } from "../../main/lab/processes/ports.ts";
import { cliEntry } from "../entries.ts";
import { isMissing, isServerMissing } from "../installed.ts";
import { eventually } from "../main/worker/cluster.ts";
import { skipped } from "../skipped.ts";
import { type CodeBlock, codeBlocks, commandLines, textOfFile } from "./guides/guide.ts";
import { Reader, type Terminal } from "./reader.ts";
import { marksOf } from "./shell-blocks.ts";

export const lacksShell = (): boolean =>
  skipped(process.platform === "win32", "the manual's commands for a POSIX shell");

/** The ports that pages name or leave to a default. Other programs may have them. */
const portsOfPages = ["4747", "8081", "8082", "8083", "8084", "8091", "8092", "8093"];

function standIns(ports: Readonly<Record<string, string>>): Record<string, string> {
  // Only macOS has a desktop without DISPLAY.
  const noBrowser = process.platform === "darwin" ? "--no-open" : "";
  // A flag that the page gives comes later, and wins.
  const withPorts = `case $1 in
        node | cluster) export LIGHTCONE_PORT=${ports["8081"]} ;;
        cluster-snapshot) set -- "$1" --url localhost:${ports["8081"]} "\${@:2}" ;;
        lab) set -- "$1" --port ${ports["4747"]} ${noBrowser} "\${@:2}" ;;
      esac`;
  return {
    lightcone: `${withPorts}
      exec "${process.execPath}" "${cliEntry}" "$@"`,
    // The real npm runs the checkout's script, and the results stay in the reader's folder.
    npm: `export PATH=\${PATH#*:} npm_config_update_notifier=false
      [ "\${*:1:4}" = "run -s lightcone --" ] || exec npm "$@"
      shift 4
      ${withPorts}
      exec npm --prefix "$PACKAGE" run -s lightcone -- "$@"`,
    // By itself, curl ends with 0 whatever the status of the answer is.
    curl: `PATH=\${PATH#*:} exec curl --fail-with-body --no-progress-meter --noproxy '*' "$@"`,
  };
}

/** A reader with free ports in place of the page's, who leaves when the test ends. */
export async function readerOf(page: string, { onTestFinished }: TestContext): Promise<Reader> {
  const reserved = await reservePorts(portsOfPages.length);
  const ports = Object.fromEntries(portsOfPages.map((port, index) => [port, `${reserved[index]!.port}`]));
  const folder = mkdtempSync(join(tmpdir(), "lightcone-docs-"));
  symlinkSync(join(import.meta.dirname, "../../assets"), join(folder, "assets"));
  const reader = new Reader(page, { folder, standIns: standIns(ports), replacements: ports });
  // The lab's data folder on macOS.
  reader.env["HOME"] = folder;
  onTestFinished(async () => {
    await reader.leave();
    for (const port of reserved) port.release();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  return reader;
}

function assertRuns(terminal: Terminal): void {
  if (terminal.hasEnded()) throw new Error(`A command that should serve has ended:\n${terminal.printed()}`);
}

/** Resolves when a node or a lab has printed its address. */
export async function serving(terminal: Terminal): Promise<Terminal> {
  const address = / serves https?:|^http:\S+$/m;
  await eventually("an address", () => terminal.hasEnded() || address.test(terminal.printed()));
  assertRuns(terminal);
  return terminal;
}

async function runToItsEnd(reader: Reader, block: CodeBlock): Promise<void> {
  const { exit } = marksOf(block);
  const lines = commandLines(block.text);
  // Alone, so that the failure of an earlier command is not taken for its code.
  const last = exit === 0 ? null : lines.pop()!;
  let printed = await reader.run(lines.join("\n"));
  if (last !== null) {
    const terminal = reader.open(last);
    const code = await terminal.ended;
    printed += terminal.printed();
    if (code !== exit) throw new Error(`This ended with ${code}, not with ${exit}:\n${last}\n${printed}`);
  }
  const missing = block.prints?.split("…").find((part) => !printed.includes(part));
  if (missing !== undefined) throw new Error(`The page shows:\n${missing}\nThe commands print:\n${printed}`);
}

/** Saves the page's files and runs its blocks in order. Rejects at the first that does not do what the page says. */
export async function followText(reader: Reader, text: string, { withLong = false } = {}): Promise<void> {
  const servers: Terminal[] = [];
  for (const block of codeBlocks(text)) {
    reader.save(block);
    if (block.language !== "sh") continue;
    const { by, isLong, serves } = marksOf(block);
    if (by.length > 0 || (isLong && !withLong)) continue;
    if (!serves) await runToItsEnd(reader, block);
    else for (const line of commandLines(block.text)) servers.push(await serving(reader.open(line)));
  }
  servers.forEach(assertRuns);
}

/** The pages whose commands need other programs. */
const lacksPrograms: Readonly<Record<string, () => boolean>> = {
  "docs/maelstrom.md": () => isMissing("python3"),
  "docs/systems.md": () => isServerMissing("redis-sentinel") || isServerMissing("etcd"),
};

/** Pages mostly wait for their processes, so they run side by side. */
export function itFollows(pages: readonly string[], options: { readonly withLong: boolean }): void {
  const hasNoShell = lacksShell();
  for (const page of pages)
    it.skipIf(hasNoShell || lacksPrograms[page]?.()).concurrent(
      `the commands of ${page} work`,
      async (context) => followText(await readerOf(page, context), textOfFile(page), options),
    );
}
