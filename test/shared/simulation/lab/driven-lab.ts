/** A simulated lab with a host for tests: virtual time passes while a test waits. */
import { setImmediate } from "node:timers/promises";
import type { CommandName, CommandParams, CommandResults } from "../../../../shared/contract/contract.ts";
import { paramsOf } from "../../../../shared/contract/handlers.ts";
import type { Source } from "../../../../shared/contract/source.ts";
import { demonstrationOf } from "../../../../shared/formats/saved-scenario/demonstration.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { Pace } from "../../../../shared/contract/state.ts";
import type { ClusterState } from "../../../../shared/simulation/lab/cluster.ts";
import { SimulatedLab } from "../../../../shared/simulation/lab/lab.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";

const stepMs = 10;
const waitMsMax = 120_000;

/** All that a lab was given. A number is a wait in milliseconds. */
export interface Script {
  readonly pace: Pace;
  readonly seed: number;
  readonly steps: (number | readonly [CommandName, object])[];
}

export class DrivenLab {
  readonly lab: SimulatedLab;
  readonly script: Script;
  readonly notices: string[] = [];
  /** Recordings that `from` can name. Those of its clusters are here as "session-1" and so on. */
  readonly recordings = new Map<string, { events: readonly RecordedEvent[]; source?: Source }>();
  #events: RecordedEvent[] = [];
  #clusters = 0;

  constructor(pace: Pace = "real", seed = 1) {
    this.script = { pace, seed, steps: [] };
    this.lab = new SimulatedLab({
      seed,
      pace,
      now: Date.UTC(2026, 0, 1),
      onCluster: () => {
        this.#clusters += 1;
        this.recordings.set(`session-${this.#clusters}`, { events: (this.#events = []) });
      },
      read: async (from) => {
        const session = from !== undefined && "session" in from ? from.session : `session-${this.#clusters}`;
        const { events, source = null } = this.recordings.get(session)!;
        return demonstrationOf({
          session,
          source,
          outline: outlineOf(EventLog.of(events)),
          pages: () => [events],
        });
      },
      onEvents: (events) => events.forEach((event) => this.#events.push(event)),
      eventsAfter: (id, limit) => this.#events.slice(id, id + limit),
      onChange: () => undefined,
      onNotice: ({ text }) => this.notices.push(text),
    });
  }

  /** Sends a command, and lets no time pass. */
  async send<Name extends CommandName>(
    name: Name,
    params: CommandParams<Name>,
  ): Promise<CommandResults[Name]> {
    this.script.steps.push([name, params]);
    const result = await this.lab.handlers[name]!(paramsOf(name, params) as CommandParams<Name>);
    return (result ?? {}) as CommandResults[Name];
  }

  async call<Name extends CommandName>(
    name: Name,
    params: CommandParams<Name>,
  ): Promise<CommandResults[Name]> {
    const answer = this.send(name, params);
    let isSettled = false;
    void Promise.allSettled([answer]).then(() => (isSettled = true));
    await this.until(() => {
      if (!isSettled) throw new Error(`${name} is not answered`);
    });
    return answer;
  }

  /** Lets time pass until `check` does not throw. */
  async until(check: () => unknown): Promise<void> {
    for (let waited = 0; ; waited += stepMs) {
      await setImmediate();
      try {
        return void (await check());
      } catch (error) {
        if (waited > waitMsMax) throw error;
      }
      this.advance(stepMs);
    }
  }

  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      await setImmediate();
      this.advance(stepMs);
    }
  }

  advance(ms: number): void {
    const { steps } = this.script;
    steps.push(ms + (typeof steps.at(-1) === "number" ? (steps.pop() as number) : 0));
    this.lab.advance(ms);
  }

  state(): ClusterState {
    return this.lab.state()!;
  }

  /** The events of the running cluster. */
  recorded(): readonly RecordedEvent[] {
    this.lab.flush();
    return this.#events;
  }
}
