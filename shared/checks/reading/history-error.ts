/**
 * The error for a history that cannot be read. It names the file, the line if there is one, the problem and what to do.
 * A history that cannot be trusted is not judged: half a file would otherwise be called valid.
 */
export class HistoryError extends Error {
  readonly file: string;
  /** Line number from 1; null when the problem concerns the whole file. */
  readonly line: number | null;

  /**
   * `problem` is a sentence without its full stop, because it follows "file line 3: ". Text that it quotes may contain
   * any characters.
   */
  constructor(file: string, line: number | null, problem: string) {
    super(`${file}${line === null ? "" : ` line ${line}`}: ${problem.replaceAll(/\s+/g, " ")}.`);
    this.name = "HistoryError";
    this.file = file;
    this.line = line;
  }
}
