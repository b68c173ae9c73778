/**
 * The window's scenario run: one at a time, simulated in a separate thread, or on real processes beside the running
 * cluster. When it is over, its recording is added to the others, and the window opens it like any of them.
 */
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as breathe } from "node:timers/promises";
import { LabError } from "../../shared/contract/errors.ts";
import { type LoadedScenario, runBegun, stepsIn } from "../../shared/contract/runs.ts";
import type { ScenarioRunState, World } from "../../shared/contract/studio.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { TemporaryFolder } from "../files/temporary-folder.ts";
import type { StudioTools } from "../lab/studio.ts";
import type { Audience } from "../scenario/real-world.ts";

/** Options for playing the scenario and leaving the folder of a run. */
export interface PlayOptions {
  readonly loaded: LoadedScenario;
  readonly seed: number;
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Watches a run on real processes. */
  readonly audience: Audience;
  onProgress(progress: ScenarioRunState["progress"]): void;
}

export interface Played {
  readonly verdict: RunVerdict;
  readonly traceSha256: string | null;
  /** Of a run that is played from a recording: a text that only the same recording has. */
  readonly recording?: string;
}

export type Worlds = { readonly [Name in World]: (options: PlayOptions) => Promise<Played> };

const pageLimit = 10_000;

export class Runs {
  readonly #tools: StudioTools;
  readonly #worlds: Worlds;
  state: ScenarioRunState | null = null;
  #count = 0;
  /** Sessions of runs that repeat, by scenario, seed and the hash of their trace. */
  readonly #recorded = new Map<string, { readonly session: string; readonly text: string }>();
  #running: { readonly ending: AbortController; readonly over: Promise<void> } | null = null;

  constructor(tools: StudioTools, worlds: Worlds) {
    this.#tools = tools;
    this.#worlds = worlds;
  }

  /** Returns the run's id. Throws LabError when one is running already. */
  start(loaded: LoadedScenario, world: World, seed: number): string {
    if (this.#running !== null) {
      throw new LabError("wrong_state", "A scenario is running: wait for its end or cancel it.");
    }
    this.#count += 1;
    const id = `run-${this.#count}`;
    this.state = runBegun(id, loaded, world, seed);
    const ending = new AbortController();
    this.#running = { ending, over: this.#play(loaded, world, seed, ending.signal) };
    this.#tools.onChange();
    return id;
  }

  /** Simulates a scenario to its end, and returns the id of its recording. Throws LabError. */
  async record(loaded: LoadedScenario, seed: number): Promise<string> {
    this.start(loaded, "simulated", seed);
    await this.#running?.over;
    const { session, error } = this.state!;
    if (session === null) throw new LabError("refused", error ?? "The run was cancelled.");
    return session;
  }

  /** Resolves when nothing of the run is active any more. */
  async cancel(): Promise<void> {
    this.#running?.ending.abort();
    await this.#running?.over;
  }

  async #play(loaded: LoadedScenario, world: World, seed: number, signal: AbortSignal): Promise<void> {
    const folder = new TemporaryFolder(tmpdir(), "lightcone-run-");
    const { sessions } = this.#tools;
    const admissions: (() => void)[] = [];
    try {
      const options: PlayOptions = {
        loaded,
        seed,
        folder: folder.path,
        signal,
        audience: {
          admitTo(recording) {
            admissions.push(sessions.admit(recording));
          },
          onRecorded: (watchable, events) => {
            if (this.state?.watchable !== watchable) this.#change({ watchable });
            this.#tools.onRecorded(watchable, events);
          },
        },
        onProgress: (progress) => this.#change({ progress }),
      };
      const { verdict, traceSha256, recording = traceSha256 } = await this.#worlds[world](options);
      if (signal.aborted) return this.#end({ status: "cancelled" });
      const name = `${loaded.id} ${seed} ${recording}`;
      const session =
        this.#sameAs(name, loaded.text) ?? sessions.import(join(folder.path, "session.lightcone")).id;
      if (recording !== null) this.#recorded.set(name, { session, text: loaded.text });
      const steps = await this.#stepsOf(session);
      this.#end({ status: "over", verdict, traceSha256, session, steps });
    } catch (error) {
      if (signal.aborted) return this.#end({ status: "cancelled" });
      this.#end({ status: "failed", error: messageOf(error) });
    } finally {
      for (const end of admissions) end();
      this.#running = null;
      folder.remove();
    }
  }

  /**
   * The recording of the same run, event for event, if it still exists: one of them is enough. The text must be the same
   * too, because captions do not change the trace.
   */
  #sameAs(run: string, text: string): string | null {
    const known = this.#recorded.get(run);
    if (known?.text !== text) return null;
    return this.#tools.sessions.list().find(({ id }) => id === known.session)?.id ?? null;
  }

  /**
   * The steps, as the lab's own lane has recorded them. A long recording is read in pages, with other work in between.
   */
  async #stepsOf(session: string): Promise<ScenarioRunState["steps"]> {
    const steps: ScenarioRunState["steps"][number][] = [];
    for (let after = 0; ;) {
      const { events } = this.#tools.sessions.page(session, after, pageLimit);
      steps.push(...stepsIn(events));
      const last = events.at(-1);
      if (last === undefined) return steps;
      after = last.id;
      await breathe();
    }
  }

  #end(changes: Partial<ScenarioRunState>): void {
    this.#change({ ...changes, watchable: null });
  }

  #change(changes: Partial<ScenarioRunState>): void {
    if (this.state === null) return;
    this.state = { ...this.state, ...changes };
    this.#tools.onChange();
  }
}
