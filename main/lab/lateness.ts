/**
 * Notices when the lab's event loop runs late, because it is busy or gets no CPU time. The lab's clients then send,
 * retry and read their responses late, through no fault of a node. Unlike in a standstill (../standstill.ts), the nodes
 * go on, and no deadline is extended.
 */
import type { LabRecorder } from "../../shared/lab/types.ts";
import type { TimeSpan } from "../../shared/trace/search/subject.ts";
import { now } from "../time.ts";

const tickMs = 25;
/** A flush of the recording or a garbage collection takes less. */
const lateMsMin = 50;

export class Lateness {
  readonly #spans: TimeSpan[] = [];
  #timer: NodeJS.Timeout | undefined;
  #due = 0;

  /** It is watched only while clients send requests, so that an idle lab rests. */
  watch(isWatched: boolean): void {
    if (isWatched === (this.#timer !== undefined)) return;
    this.#look();
    clearInterval(this.#timer);
    this.#timer = isWatched ? setInterval(() => this.#look(), tickMs).unref() : undefined;
  }

  /** Many spans share one event, which a lab that is late already can afford. */
  recordIn(recorder: LabRecorder): void {
    this.#look();
    if (this.#spans.length > 0) recorder.lab("ran-late", { spans: this.#spans.splice(0) });
  }

  #look(): void {
    const [from, to] = [this.#due, now()];
    if (this.#timer !== undefined && to - from >= lateMsMin) this.#spans.push({ from, to });
    this.#due = to + tickMs;
  }
}
