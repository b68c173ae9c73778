/**
 * Runs the jobs of the place Algorithm one after the other, in a thread that it ends when a job hangs or is cancelled.
 * The next job gets a new thread.
 */
import {
  type AlgorithmRun,
  type JobAnswer,
  type JobName,
  type JobParams,
  jobSchemas,
} from "../../../contract/algorithm.ts";
import type { Schedule } from "../../../contract/client.ts";
import { badInput, LabError } from "../../../contract/errors.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import { mistakeOf } from "../../../guard/types.ts";

export interface JobRequest {
  readonly name: JobName;
  readonly params: JobParams<JobName>;
}

/** A thread or Web Worker that answers each request with `answerJob`. */
export interface JobThread {
  post(request: JobRequest): void;
  end(): void;
}

export interface ThreadListener {
  onAnswer(answer: JobAnswer<JobName>): void;
  /** The thread has ended by itself, or could not start. `why` is an error or a sentence. */
  onEnd(why: unknown): void;
}

interface Waiting {
  readonly request: JobRequest;
  resolve(answer: JobAnswer<JobName>): void;
  reject(error: LabError): void;
}

/** Less than the time after which a window stops waiting for an answer. */
const jobSecondsMax = 15;

export class JobQueue {
  readonly #start: (listener: ThreadListener) => JobThread;
  readonly #schedule: Schedule;
  /** The first one is running. */
  readonly #waiting: Waiting[] = [];
  #thread: JobThread | null = null;
  #stopTimer = (): void => undefined;

  constructor(start: (listener: ThreadListener) => JobThread, schedule: Schedule) {
    this.#start = start;
    this.#schedule = schedule;
  }

  get handlers(): Pick<Handlers, JobName | "algorithm.cancel"> {
    const names = Object.keys(jobSchemas) as JobName[];
    const entries = names.map((name) => [name, (params: JobParams<JobName>) => this.run(name, params)]);
    return {
      ...(Object.fromEntries(entries) as Pick<Handlers, JobName>),
      "algorithm.cancel": () => (this.#waiting.length > 0 ? this.close() : undefined),
    };
  }

  /** Rejects with LabError when the job is cancelled. */
  run<Name extends JobName>(name: Name, params: JobParams<Name>): Promise<JobAnswer<Name>> {
    return new Promise<JobAnswer<JobName>>((resolve, reject) => {
      if (this.#waiting.push({ request: { name, params }, resolve, reject }) === 1) this.#next();
    }) as Promise<JobAnswer<Name>>;
  }

  /** Like `run`, but a mistake rejects too. */
  async simulate(params: JobParams<"algorithm.simulate">): Promise<AlgorithmRun> {
    const answer = await this.run("algorithm.simulate", params);
    if ("mistake" in answer) throw badInput(answer.mistake.text);
    return answer;
  }

  close(): void {
    this.#endThread();
    for (const job of this.#waiting.splice(0)) job.reject(new LabError("refused", "The run was cancelled."));
  }

  #next(): void {
    const [first] = this.#waiting;
    if (first === undefined) return;
    try {
      this.#thread ??= this.#newThread();
    } catch (error) {
      return this.#fail(error);
    }
    this.#stopTimer = this.#schedule(jobSecondsMax * 1_000, () =>
      this.#fail(
        `The code was stopped after ${jobSecondsMax} s. Look for a call that takes very long, or use fewer nodes.`,
      ),
    );
    this.#thread.post(first.request);
  }

  #newThread(): JobThread {
    const thread: JobThread = this.#start({
      onAnswer: (answer) => void (this.#thread === thread && this.#finish(answer)),
      onEnd: (why) => void (this.#thread === thread && this.#fail(why)),
    });
    return thread;
  }

  #finish(answer: JobAnswer<JobName>): void {
    this.#stopTimer();
    this.#waiting.shift()?.resolve(answer);
    this.#next();
  }

  #fail(why: unknown): void {
    this.#endThread();
    if (this.#waiting.length > 0) this.#finish({ mistake: mistakeOf(why) });
  }

  #endThread(): void {
    this.#stopTimer();
    this.#thread?.end();
    this.#thread = null;
  }
}
