/** What the readers of all formats share: they leave out the nemesis, and pair the other lines. */
import { HistoryError } from "./history-error.ts";
import { nemesis } from "./history-line.ts";
import type { LineOrder } from "./line-order.ts";
import { type HistoryLine, Pairing } from "./pairing.ts";
import type { History } from "./types.ts";

/** Reads a history in pieces: call `push` as the file arrives, then `end`. Both throw HistoryError. */
export abstract class HistoryParser {
  /** Number of nemesis lines so far. They are left out of the history, because the nemesis is not a client. */
  nemesisLines = 0;
  protected readonly file: string;
  protected readonly pairing: Pairing;

  constructor(file: string, order?: LineOrder, slackNs = 0) {
    this.file = file;
    this.pairing = new Pairing(file, { ...(order && { order }), slackNs });
  }

  abstract push(chunk: string): void;
  abstract end(): History;

  protected add(line: HistoryLine): void {
    if (line.process === nemesis) this.nemesisLines += 1;
    else this.pairing.add(line);
  }

  protected error(line: number, problem: string): HistoryError {
    return new HistoryError(this.file, line, problem);
  }
}
