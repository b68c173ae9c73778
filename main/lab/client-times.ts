/**
 * The times of answered requests, as the lab's clients measure them. A node's own events leave out the connection, its
 * queue and its last flush, which can be most of the time. Many requests share one event, so that a load adds few.
 */
import type { TimeMs } from "../../shared/ids.ts";
import type { LabRecorder } from "../../shared/lab/types.ts";

const rounded = (ms: number): number => Math.round(ms * 1_000) / 1_000;

export class ClientTimes {
  #noted: { request: string; sentAt: TimeMs; ms: number }[] = [];

  note(request: string, sentAt: TimeMs, ms: number): void {
    this.#noted.push({ request, sentAt: rounded(sentAt), ms: rounded(ms) });
  }

  recordIn(recorder: LabRecorder): void {
    if (this.#noted.length > 0) recorder.lab("client-times", { answers: this.#noted.splice(0) });
  }
}
