/** The output of a node as plain text, within a limit. It keeps the beginning and the end, over all lives. */
import { escapeLine } from "./escape.ts";
import { truncated } from "./phrases.ts";

// oxlint-disable-next-line no-control-regex -- it finds the escapes for colours
const colours = /\u001B\[[\d;]*m/g;
const tailChars = 8_000;

/** Removes colours and carriage returns at the ends of lines, and escapes what else could act on a terminal. */
export const plainLines = (text: string): string =>
  /[^\n -~]/.test(text)
    ? text
        .replace(colours, "")
        .replaceAll("\t", "    ")
        .split("\n")
        .map((line) => escapeLine(line.endsWith("\r") ? line.slice(0, -1) : line))
        .join("\n")
    : text;

/** The line with which Python, JavaScript, Go, Rust, Java or Ruby reports a crash. It may stand above a long stack. */
export const crashLine =
  /^(?:[\w.$]*(?:Error|Exception)\b|panic:|fatal error:|thread '.*panicked|Exception in thread|\S+:\d+:in .*\(\S+\)$)/;

/** A line of output inside a sentence. */
export const quoted = (text: string, lengthMax = 160): string =>
  `\`${escapeLine(truncated(text, lengthMax))}\``;

export class KeptLog {
  readonly #half: number;
  #head = "";
  /** The end is kept in two parts, so that dropping the older one copies nothing. */
  #older = "";
  #newer = "";
  #dropped = 0;

  constructor(charsMax: number) {
    this.#half = charsMax / 2;
  }

  /** Takes whole lines, without the end of the last one. */
  add(lines: string): void {
    if (this.#head.length < this.#half) {
      this.#head += `${lines}\n`;
      return;
    }
    if (this.#newer.length > this.#half / 2) {
      this.#dropped += this.#older.length;
      [this.#older, this.#newer] = [this.#newer, ""];
    }
    this.#newer += `${lines}\n`;
  }

  get text(): string {
    const gap = this.#dropped === 0 ? "" : `[Lightcone has left out ${this.#dropped} characters here.]\n`;
    return this.#head + gap + this.#older + this.#newer;
  }
}

/** The last lines of one process. */
export class LogTail {
  #text = "";

  add(lines: string): void {
    this.#text += `${lines}\n`;
    if (this.#text.length > 4 * tailChars) this.#text = this.#text.slice(-tailChars);
  }

  last(count: number): string[] {
    const lines = this.#text.slice(-tailChars).split("\n");
    return lines.filter((line) => line.trim() !== "").slice(-count);
  }
}
