/**
 * Keeps the vector clock in a file beside node.db when a turn has changed nothing else.
 *
 * The answer to a write carries a stamp, which the node must not use again after a SIGKILL. A commit of SQLite for
 * that alone would delay every answer. The note is one system call, and just as durable: neither is
 * flushed. It is moved into node.db when the store is closed, or else at the next start.
 */
import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { readText } from "../files/text.ts";
import { decodeClock, encodeClock } from "./clocks/clock-text.ts";
import { databasePath } from "./node-database.ts";

/** A longer write could be cut between two pages by the end of the process. */
const bytesMax = 4_096;

export class ClockNote {
  readonly #path: string;
  #file: number | null = null;

  constructor(dataDir: string) {
    this.#path = `${databasePath(dataDir)}-clock`;
  }

  /** Returns false when the clock was not noted, and must be committed. */
  write(clock: VectorClock): boolean {
    const line = encodeClock(clock);
    if (line.length > bytesMax) return false;
    try {
      this.#file ??= openSync(this.#path, "w");
      return writeSync(this.#file, line, 0) === line.length;
    } catch {
      return false;
    }
  }

  /** Null when there is no note, or when a power cut has torn it. */
  read(): VectorClock | null {
    try {
      const found = decodeClock(readText(this.#path, { bytesMax }).split("\n")[0]!);
      return "clock" in found ? found.clock : null;
    } catch {
      return null;
    }
  }

  remove(): void {
    this.close();
    rmSync(this.#path, { force: true });
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
  }
}
