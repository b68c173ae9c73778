/**
 * The recorder writes every event to the session file first, and then passes it to everybody who is watching.
 *
 * Nodes send their events in program order, so one counter for each life shows which events are new and which are
 * missing. Missing events are read from the node's own trace. So a SIGKILL, a full pipe or a connection that broke in
 * the middle of a frame loses nothing that the node had written.
 *
 * When the file cannot be written, or the disk is nearly full, events wait here until there is room. When too many wait,
 * later ones are left to the nodes' traces and read from there afterwards. When the file has vanished, everything
 * recorded so far is copied into a new one. If some of that is not possible, events are lost: then a new session
 * begins, and both sessions say so.
 *
 * Guarantee: for each node and life, a session holds the events n, n + 1, n + 2 …; an event is pushed only after it is
 * in the file. Only a joined cluster has events missing between them, and the lab's event "gap" says where.
 */
import { messageOf } from "../../shared/text/phrases.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../shared/events/event.ts";
import { StandingActs } from "../../shared/trace/faults/standing.ts";
import { now } from "../time.ts";
import type { LabEventDetails } from "../../shared/events/names.ts";
import type { SessionFile } from "./file.ts";
import type { Loss } from "./file-watch.ts";

/** Events are written and pushed at most this often. After a quiet time, the first ones do not wait for others. */
const batchMs = 10;
const batchEventsMax = 1000;
/** How often the recorder checks its file, and retries failed writes. */
const pollMs = 1_000;
/** Enough for more than a minute of a busy cluster, in some ten megabytes. */
const waitingEventsMax = 50_000;

/** Why a session cannot be continued. `gap`: events were lost for good. */
export type Ending = Loss | "damaged" | "gap";

export interface RecorderOptions {
  readonly file: SessionFile;
  readonly onRecorded: (events: RecordedEvent[]) => void;
  /** Receives a sentence when recording has stopped, or goes on. */
  readonly onNotice: (level: "info" | "warning" | "error", sentence: string) => void;
  /**
   * Returns the session that replaces one that has ended. `isWhole`: it holds everything recorded so far; otherwise it
   * is empty.
   */
  readonly renew: (file: SessionFile, ending: Ending) => Promise<{ file: SessionFile; isWhole: boolean }>;
  /** Records the current state, for a session that begins in the middle. The recorder adds the standing acts. */
  readonly introduce: () => void;
  /**
   * Events of this life with a seq above `after`, from the node's own trace, in order; it may return only some of them.
   */
  readonly readTrace: (node: string, life: number, after: number) => readonly TraceEvent[];
  /** How many events may wait in memory. */
  readonly waitingMax?: number;
}

/** Events that were left to a node's trace, up to `last` at least. */
interface LeftOut {
  readonly node: string;
  readonly life: number;
  readonly last: number;
}

export class Recorder {
  /** It follows the lab's acts also while they cannot be written. */
  readonly standing = new StandingActs();
  readonly #options: RecorderOptions;
  readonly #waitingMax: number;
  readonly #life = Math.floor(now());
  readonly #polling: NodeJS.Timeout;
  /** Highest accepted seq, by node and life. */
  readonly #accepted = new Map<string, Map<number, number>>();
  readonly #leftOut = new Map<string, LeftOut>();
  #file: SessionFile;
  /** Events that were accepted but not written yet. */
  #waiting: TraceEvent[] = [];
  #timer: NodeJS.Timeout | null = null;
  #flushedAt = Number.NEGATIVE_INFINITY;
  /** While this is set, nothing is written. */
  #isSuspended = false;
  /** While this is set, a suspension does not end. */
  #isHeld = false;
  /** Why the session has ended for good, until there is a new one. */
  #ending: Ending | null = null;
  #renewal: Promise<void> | null = null;
  #hasStopped = false;

  constructor(options: RecorderOptions) {
    this.#file = options.file;
    this.#options = options;
    this.#waitingMax = options.waitingMax ?? waitingEventsMax;
    this.#polling = setInterval(() => this.poll(), pollMs);
    this.#polling.unref();
  }

  /** The session that is being recorded. */
  get file(): SessionFile {
    return this.#file;
  }

  /** Takes events of one node as they arrive. */
  accept(events: readonly TraceEvent[]): void {
    for (const event of events) {
      const { node, life, seq } = event;
      if (seq <= this.accepted(node, life)) continue;
      if (this.#isFull) {
        this.#leaveOut(node, life, seq);
        continue;
      }
      if (seq > this.accepted(node, life) + 1) this.catchUp(node, life, seq - 1);
      if (seq > this.accepted(node, life)) this.#take(event);
    }
  }

  /** Reads missing events from the node's own trace, up to `last` if it is known. */
  catchUp(node: string, life: number, last = Number.POSITIVE_INFINITY): void {
    for (;;) {
      const after = this.accepted(node, life);
      if (after >= last) return;
      if (this.#isFull) return this.#leaveOut(node, life, after);
      const found = this.#options.readTrace(node, life, after);
      for (const event of found) {
        if (event.seq <= last && event.seq === this.accepted(node, life) + 1) this.#take(event);
      }
      if (this.accepted(node, life) === after) return;
    }
  }

  /** Adds an event to the last life of a node that is down. */
  addToEnded(node: TraceEvent["node"], event: Omit<TraceEvent, "node" | "life" | "seq">): void {
    const life = Math.max(...(this.#accepted.get(node)?.keys() ?? []));
    if (life > 0 && !this.#isFull) this.#take({ node, life, seq: this.accepted(node, life) + 1, ...event });
  }

  accepted(node: string, life: number): number {
    return this.#accepted.get(node)?.get(life) ?? 0;
  }

  /**
   * Records an act of the lab. Call it before the act: when it returns, the event is in the file, or waits for it after
   * all earlier ones.
   */
  lab<Name extends keyof LabEventDetails>(name: Name, detail: LabEventDetails[Name]): void {
    this.#takeAct(name, detail);
    // Nothing follows from the end of a request, and a load has many.
    if (name === "request-ended" || name === "client-request") return;
    this.standing.take(name, detail);
    this.flush();
  }

  #takeAct(name: string, detail: object): void {
    const seq = this.accepted(labLane, this.#life) + 1;
    this.#take({
      node: labLane,
      life: this.#life,
      seq,
      at: now(),
      type: "local",
      op: "lab",
      name,
      clock: null,
      detail: detail as NonNullable<TraceEvent["detail"]>,
    });
  }

  flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#flushedAt = performance.now();
    if (!this.#isSuspended && !this.#hasStopped) this.#write();
  }

  /** Checks once a second whether the file is still there, and retries failed writes. */
  poll(): void {
    if (this.#renewal !== null || this.#hasStopped) return;
    const ending = this.#ending ?? this.#file.poll();
    if (ending !== null) this.#renew(ending);
    else if (this.#isSuspended && !this.#isHeld) this.#tryAgain();
  }

  /** Writes nothing until `release`, to leave the rest of the disk to the nodes. `why` is told to the user. */
  hold(why: string): void {
    if (this.#isSuspended) return;
    this.flush();
    this.#isSuspended = this.#isHeld = true;
    this.#file.trouble = "Nothing is being recorded, because the disk is nearly full.";
    this.#options.onNotice("error", `Nothing is being recorded until there is room. ${why}`);
  }

  release(): void {
    this.#isHeld = false;
  }

  /** Writes the remaining events. After that nothing is recorded any more. The owner closes the file. */
  async close(): Promise<void> {
    clearInterval(this.#polling);
    this.release();
    if (this.#isSuspended) this.poll();
    if (this.#renewal !== null) await this.#renewal;
    this.flush();
    this.#hasStopped = true;
    const lost = this.#waiting.length;
    if (lost > 0) this.#options.onNotice("error", `The last ${lost} events are not in the recording.`);
  }

  get #isFull(): boolean {
    return this.#isSuspended && this.#waiting.length >= this.#waitingMax;
  }

  #take(event: TraceEvent): void {
    let lives = this.#accepted.get(event.node);
    if (lives === undefined) this.#accepted.set(event.node, (lives = new Map()));
    lives.set(event.life, event.seq);
    this.#waiting.push(event);
    if (this.#isSuspended) return;
    if (this.#waiting.length >= batchEventsMax) this.flush();
    else
      this.#timer ??= setTimeout(
        () => this.flush(),
        Math.max(0, this.#flushedAt + batchMs - performance.now()),
      );
  }

  #leaveOut(node: string, life: number, seq: number): void {
    const name = `${node} ${life}`;
    const last = Math.max(seq, this.#leftOut.get(name)?.last ?? 0);
    this.#leftOut.set(name, { node, life, last });
  }

  #write(): void {
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.slice(0, batchEventsMax);
      let recorded: RecordedEvent[];
      try {
        recorded = this.#file.append(batch);
      } catch (error) {
        return this.#suspend(error);
      }
      this.#waiting.splice(0, batch.length);
      this.#options.onRecorded(recorded);
    }
  }

  #suspend(error: unknown): void {
    const why = messageOf(error);
    const isDamaged = damage.test((error as { code?: string }).code ?? "");
    if (isDamaged) this.#ending = "damaged";
    if (this.#isSuspended) return;
    this.#isSuspended = true;
    this.#file.trouble = `Nothing is being recorded: the recording file cannot be written (${why}).`;
    if (!isDamaged) {
      this.#options.onNotice(
        "error",
        `Nothing is being recorded: the recording file ${this.#file.path} cannot be written (${why}). Free some space on its disk, and recording resumes automatically.`,
      );
    }
  }

  #tryAgain(): void {
    this.#write();
    if (this.#waiting.length > 0) return;
    this.#isSuspended = false;
    this.#file.trouble = null;
    const missing = this.#readLeftOut();
    if (missing === 0) this.#options.onNotice("info", "Recording has resumed, and nothing is missing.");
    else {
      this.#ending = "gap";
      this.#renew("gap");
    }
  }

  /** Returns the number of events that are no longer in any trace. */
  #readLeftOut(): number {
    let missing = 0;
    for (const { node, life, last } of this.#leftOut.values()) {
      this.catchUp(node, life);
      missing += Math.max(0, last - this.accepted(node, life));
    }
    this.#leftOut.clear();
    this.flush();
    return missing;
  }

  #renew(ending: Ending): void {
    this.#isSuspended = true;
    this.#renewal = this.#continueInNewSession(ending).finally(() => (this.#renewal = null));
  }

  async #continueInNewSession(ending: Ending): Promise<void> {
    const { path } = this.#file;
    const sentence = endings[ending](path);
    this.#file.trouble = `Nothing is being recorded: ${sentence}`;
    try {
      const { file, isWhole } = await this.#options.renew(this.#file, ending);
      this.#file = file;
      this.#ending = null;
      this.#isSuspended = this.#isHeld = false;
      if (!isWhole) this.#introduce();
      this.flush();
      const kept = isWhole ? "Everything recorded so far was kept, and recording" : "Recording";
      this.#options.onNotice("warning", `${sentence} ${kept} goes on in a new file, ${file.path}.`);
    } catch (error) {
      const trouble = `${sentence} Nothing is being recorded, because a new recording file cannot be created (${messageOf(error)}).`;
      if (this.#file.trouble !== trouble) this.#options.onNotice("error", trouble);
      this.#file.trouble = trouble;
    }
  }

  /** Records the current state before all waiting events. */
  #introduce(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    // The newest standing acts may be among the waiting events, and must not be recorded twice.
    const unwritten = new StandingActs();
    for (const { node, name, detail = {} } of waiting) if (node === labLane) unwritten.take(name, detail);
    const earlier = this.standing.acts.slice(0, this.standing.acts.length - unwritten.acts.length);
    this.#options.introduce();
    for (const { name, detail } of earlier) this.#takeAct(name, detail);
    this.#waiting.push(...waiting);
  }
}

/** SQLite's codes for a file that cannot be written any more, however much room there is. */
const damage = /^SQLITE_(CORRUPT|NOTADB|CONSTRAINT|IOERR_SHORT_READ|ERROR)/;

const endings: Readonly<Record<Ending, (path: string) => string>> = {
  removed: (path) => `The recording file ${path} was removed or moved while it was recorded.`,
  replaced: (path) => `The recording file ${path} was replaced by another while it was recorded.`,
  overwritten: (path) => `The recording file ${path} was overwritten while it was recorded.`,
  damaged: (path) => `The recording file ${path} is damaged.`,
  gap: (path) => `Some events are lost for good, because ${path} could not be written for too long.`,
};
