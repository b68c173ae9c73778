/** What the readers of all formats share: they pair the lines of the clients, and keep those of the nemesis. */
import { HistoryError } from "./history-error.ts";
import type { LineOrder } from "./line-order.ts";
import type { NemesisLine } from "./nemesis.ts";
import { Pairing } from "./pairing.ts";
import type { History } from "./types.ts";

/** Reads a history in pieces: call `push` as the file arrives, then `end`. Both throw HistoryError. */
export abstract class HistoryParser {
  protected readonly file: string;
  protected readonly pairing: Pairing;

  constructor(file: string, order?: LineOrder, slackNs = 0) {
    this.file = file;
    this.pairing = new Pairing(file, { ...(order && { order }), slackNs });
  }

  abstract push(chunk: string): void;
  abstract end(): History;

  get nemesisLines(): readonly NemesisLine[] {
    return this.pairing.nemesisLines;
  }

  protected error(line: number, problem: string): HistoryError {
    return new HistoryError(this.file, line, problem);
  }
}
