/** The command `lightcone` of some installation, typed into a shell in an empty folder. It needs no test runner. */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { shellWord } from "../../main/files/path.ts";

const isWindows = process.platform === "win32";
/** Ends a command that hangs, not one on a slow machine. */
const timeout = 900_000;

export class InstalledCommand {
  readonly folder: string = mkdtempSync(join(tmpdir(), "lightcone café "));
  readonly dataDir: string = join(this.folder, "data");
  readonly #command: string;

  /** `words` start the program. */
  constructor(words: readonly string[]) {
    this.#command = words.map(shellWord).join(" ");
  }

  /** Resolves with what the line has printed. Rejects if it ends with another code. */
  async run(line: string, exitCode = 0): Promise<string> {
    const { child, ended, output } = this.#start(line);
    await ended;
    assert.equal(child.exitCode, exitCode, `"${line}" has ended with ${child.exitCode}:\n${output()}`);
    return output();
  }

  /** Starts a lab, checks its nodes and its page, and ends it after `use`. Resolves with what it has printed. */
  async serve(line: string, use?: () => Promise<void>): Promise<string> {
    const { child, ended, output } = this.#start(`${line} --data-dir ${shellWord(this.dataDir)}`);
    try {
      const address = await new Promise<string>((resolve, reject) => {
        child.stdout.on("data", () => {
          const found = /^http:.*#token=.*$/m.exec(output());
          if (found !== null) resolve(found[0]);
        });
        void ended.then(() => reject(new Error(`"${line}" has ended:\n${output()}`)));
      });
      assert.match(output(), /^[1-9]\d* nodes? (are|is) running\. Recordings/m);
      assert.match(await (await fetch(address)).text(), /id="lab"/);
      await use?.();
    } finally {
      if (isWindows) spawnSync("taskkill", ["/T", "/F", "/PID", String(child.pid)]);
      else child.kill();
      await ended;
    }
    return output();
  }

  [Symbol.dispose](): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #start(line: string) {
    const typed = line.replace(/^lightcone/, () => this.#command);
    const child = spawn(isWindows ? typed : `exec ${typed}`, {
      cwd: this.folder,
      shell: true,
      stdio: ["ignore", "pipe", "pipe"],
      timeout,
    });
    let printed = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (printed += text));
    return { child, ended: once(child, "close"), output: () => printed };
  }
}
