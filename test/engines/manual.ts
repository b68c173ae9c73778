/**
 * A reader of the manual, who does what a section says in a folder of their own. So the manual is what is tested.
 *
 * A block of `sh` is run by bash. A block after "Save this as `FILE`:" or "Add this to `FILE`:" goes into that file.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { textOfFile } from "../docs/guides/guide.ts";
import { cliEntry } from "../entries.ts";
import { sandbox } from "./sandbox.ts";

const blocks = /(?:(Save this as|Add this to) `(.+?)`:\n\n)?^```(\w+).*\n([^]*?)^```$/gm;

/** A block that runs until the reader presses Ctrl+C. */
export interface Terminal {
  printed(): string;
  interrupt(): Promise<void>;
}

/** The programs that differ in the sandbox, as shell scripts. */
function standIns(): Record<string, string> {
  const { image, cgroup } = sandbox();
  const kubectl = execFileSync("which", ["kubectl"], { encoding: "utf8" }).trim();
  return {
    lightcone: `exec node "${cliEntry}" "$@"`,
    kubectl: `exec node "${join(import.meta.dirname, "kubernetes/kubectl.ts")}" "${kubectl}" "$@"`,
    // The network is the sandbox's own, so a published port keeps its number.
    docker: `[ "$1" = run ] || exit 2; shift; words=()
      for word; do [ "$word" = lightcone ] && word=${image}; words+=("$word"); done
      exec podman run --network=host --pull=never --read-only-tmpfs=false --cgroup-parent=${cgroup} "\${words[@]}"`,
  };
}

export class Reader {
  readonly folder = mkdtempSync(join(sandbox().dir, "reader-"));
  /** The variables of the reader's shell. */
  readonly env: NodeJS.ProcessEnv;
  readonly #page: string;
  readonly #sections: readonly string[];

  /** `page` is a path such as docs/containers.md. */
  constructor(page: string) {
    this.#page = page;
    this.#sections = textOfFile(page).split(/^#{2,} (?:\d+\. )?/m);
    const bin = this.path(".bin");
    mkdirSync(bin);
    for (const [name, script] of Object.entries(standIns()))
      writeFileSync(join(bin, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
    this.env = {
      ...process.env,
      PATH: [bin, process.env["PATH"]].join(delimiter),
      PACKAGE: join(import.meta.dirname, "../.."),
      XDG_DATA_HOME: this.folder,
      DISPLAY: undefined,
      WAYLAND_DISPLAY: undefined,
    };
  }

  path(file: string): string {
    return join(this.folder, file);
  }

  read(file: string): string {
    return readFileSync(this.path(file), "utf8").trim();
  }

  /** Does all that the sections say, and resolves with what was printed. Rejects when a block fails. */
  async follow(...headings: string[]): Promise<string> {
    let printed = "";
    for (const [, verb, file, language, code = ""] of headings.flatMap((heading) =>
      this.#blocksOf(heading),
    )) {
      if (file !== undefined)
        (verb === "Save this as" ? writeFileSync : appendFileSync)(this.path(file), code);
      else if (language === "sh") printed += await this.run(code);
    }
    return printed;
  }

  /** Like `follow`, for commands that are not in the manual. */
  async run(script: string): Promise<string> {
    const { ended, printed } = this.#bash(script);
    const [code] = await ended;
    if (code !== 0) throw new Error(`This ended with ${code}:\n${script}\n${printed()}`);
    return printed();
  }

  /** Starts one block of a section, counted from 0, and does not wait for its end. */
  begin(heading: string, number = 0): Terminal {
    const { pid, ended, printed } = this.#bash(this.#blocksOf(heading)[number]![4]!);
    let hasEnded = false;
    void ended.then(() => (hasEnded = true));
    return {
      printed,
      async interrupt() {
        // Background jobs of a script ignore SIGINT.
        if (!hasEnded) process.kill(-pid, "SIGTERM");
        await ended;
      },
    };
  }

  #blocksOf(heading: string): RegExpExecArray[] {
    const found = [
      ...(this.#sections.find((text) => text.startsWith(`${heading}\n`)) ?? "").matchAll(blocks),
    ];
    if (found.length === 0) throw new Error(`${this.#page} has no commands under "${heading}".`);
    return found;
  }

  #bash(script: string) {
    const child = spawn("bash", ["-e", "-o", "pipefail", "-c", script], {
      cwd: this.folder,
      env: this.env,
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    let text = "";
    const note = (more: string) => appendFileSync(this.path(".transcript"), more);
    note(`$ ${script}\n`);
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (more: string) => {
        text += more;
        note(more);
      });
    }
    return { pid: child.pid!, ended: once(child, "close") as Promise<[number | null]>, printed: () => text };
  }
}
