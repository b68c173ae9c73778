/** A reader of the manual, who pastes its blocks into bash in a folder of their own. So the manual is what is tested. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type CodeBlock, codeBlocks, sectionOf, textOfFile } from "./guides/guide.ts";
import { pasted, type Replacements } from "./paste.ts";

/** Commands that run until they end, or until the reader presses Ctrl+C. */
export interface Terminal {
  /** Resolves with the exit code. */
  readonly ended: Promise<number | null>;
  hasEnded(): boolean;
  printed(): string;
  interrupt(): Promise<void>;
}

export interface Desk {
  /** An empty folder. */
  readonly folder: string;
  /** Shell scripts that stand in for programs, by the programs' names. */
  readonly standIns: Readonly<Record<string, string>>;
  /** For every command. */
  readonly replacements?: Replacements;
}

export class Reader {
  readonly folder: string;
  /** The variables of the reader's shell. */
  readonly env: NodeJS.ProcessEnv;
  readonly #page: string;
  readonly #replacements: Replacements;
  readonly #terminals: Terminal[] = [];

  /** `page` is a path such as docs/containers.md. */
  constructor(page: string, { folder, standIns, replacements = {} }: Desk) {
    this.folder = folder;
    this.#page = page;
    this.#replacements = replacements;
    const bin = this.path(".bin");
    mkdirSync(bin);
    for (const [name, script] of Object.entries(standIns))
      writeFileSync(join(bin, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
    this.env = {
      ...process.env,
      PATH: [bin, process.env["PATH"]].join(delimiter),
      PACKAGE: join(import.meta.dirname, "../.."),
      XDG_DATA_HOME: folder,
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

  /** Writes a block into the file that the sentence before it names. */
  save({ edit, text }: CodeBlock): void {
    if (edit === null) return;
    if (edit.verb === "Change") throw new Error(`Only a tutorial can change ${edit.file}.`);
    mkdirSync(dirname(this.path(edit.file)), { recursive: true });
    (edit.verb === "Save this as" ? writeFileSync : appendFileSync)(this.path(edit.file), text);
  }

  /** Does all that the sections say, and resolves with what was printed. Rejects when a block fails. */
  async follow(...headings: string[]): Promise<string> {
    let printed = "";
    for (const block of headings.flatMap((heading) => this.blocksOf(heading))) {
      this.save(block);
      if (block.language === "sh") printed += await this.run(block.text);
    }
    return printed;
  }

  /** Resolves with what was printed. Rejects at the first command that fails. */
  async run(script: string, replacements: Replacements = {}): Promise<string> {
    const terminal = this.open(script, replacements);
    const code = await terminal.ended;
    if (code !== 0) throw new Error(`This ended with ${code}:\n${script}\n${terminal.printed()}`);
    return terminal.printed();
  }

  /** Starts one block of a section, counted from 0, and does not wait for its end. */
  begin(heading: string, number = 0): Terminal {
    return this.open(this.blocksOf(heading)[number]!.text);
  }

  blocksOf(heading: string): CodeBlock[] {
    const found = codeBlocks(sectionOf(textOfFile(this.#page), heading));
    if (found.length === 0) throw new Error(`${this.#page} has no commands under "${heading}".`);
    return found;
  }

  open(script: string, replacements: Replacements = {}): Terminal {
    const typed = pasted(script, { ...this.#replacements, ...replacements });
    const child = spawn("bash", ["-e", "-o", "pipefail", "-c", typed], {
      cwd: this.folder,
      env: this.env,
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    let text = "";
    const note = (more: string) => appendFileSync(this.path(".transcript"), more);
    note(`$ ${typed}\n`);
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (more: string) => {
        text += more;
        note(more);
      });
    }
    let hasEnded = false;
    const ended = once(child, "close").then(([code]) => {
      hasEnded = true;
      return code as number | null;
    });
    const terminal: Terminal = {
      ended,
      hasEnded: () => hasEnded,
      printed: () => text,
      async interrupt() {
        try {
          // Background jobs of a script ignore SIGINT.
          if (!hasEnded) process.kill(-child.pid!, "SIGTERM");
        } catch (error) {
          if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
        }
        await ended;
      },
    };
    this.#terminals.push(terminal);
    return terminal;
  }

  /** Ends all that still runs. */
  async leave(): Promise<void> {
    await Promise.all(this.#terminals.map((terminal) => terminal.interrupt()));
  }
}
