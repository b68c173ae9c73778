/** Plays incidents in a simulated lab: one alone, or one after another. */
import { setImmediate } from "node:timers/promises";
import type { DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { asNodeId, type Key, type NodeId } from "../../../shared/ids.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";
import type { Incident } from "./incidents.ts";
import { type Act, type Cast, command, type Step, step } from "./steps.ts";
import { type Asked, leaderIn, replicasIn, Truth } from "./truth.ts";

const tickMs = 10;
/** After an answer, the other copies of a write arrive within this time. */
const afterAnswerMs = 50;
/** A cluster is at rest when it has been healthy for this time. */
const restMs = 1_000;
const waitMsMax = 120_000;
const founders = 5;

export interface PlayedStep {
  /** Counts from 0 through all incidents. */
  readonly number: number;
  readonly fault: string | undefined;
  readonly isLeftOut: boolean;
  /** The events of the step have ids above `after`, up to `last`. */
  readonly after: number;
  readonly last: number;
  /** The id of the waiting message that it has chosen. */
  readonly message: string | undefined;
  /** What was true during it (./truth.ts). */
  readonly facts: ReadonlySet<string>;
}

export interface PlayedIncident {
  readonly incident: Incident;
  readonly cast: Cast;
  /** The members when it began. */
  readonly members: readonly NodeId[];
  /** Its events have ids above `after`, up to `last`. */
  readonly after: number;
  readonly last: number;
  /** Its own steps, and then the one that ends all faults and waits for rest. */
  readonly steps: readonly PlayedStep[];
}

export interface Played {
  /** It stands still at the end, so its nodes can be asked what they hold. */
  readonly lab: DrivenLab;
  readonly events: readonly RecordedEvent[];
  readonly incidents: readonly PlayedIncident[];
}

export interface Cause {
  readonly incident: Incident;
  readonly fault: string;
}

export interface PlayOptions {
  /** The faults and choices to leave out. */
  readonly without?: readonly Cause[];
  /** The cluster also has what these incidents need. So one alone can be played in the cluster of a pair. */
  readonly clusterOf?: readonly Incident[];
  readonly afterStep?: (lab: DrivenLab, incident: Incident, step: number) => void | Promise<void>;
}

export async function play(sequence: readonly Incident[], options: PlayOptions = {}): Promise<Played> {
  const needs = [...sequence, ...(options.clusterOf ?? [])].map((each) => each.needs);
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", {
    nodes: founders,
    // A periodic comparison would repair an incident at another of its steps in each pair.
    replication: {
      antiEntropyInterval: 0,
      conflicts: { "last-write": "last-write-wins" },
      ...sequence.at(-1)!.replication,
    },
    ...(needs.includes("flush off") && { storage: { sync: "off" } }),
  });
  if (needs.includes("raft"))
    await lab.call("data.put", { node: "node-1", key: "first", value: "1", consistency: "strong" });
  await lab.pass(restMs);
  const truth = new Truth(lab);
  const incidents: PlayedIncident[] = [];
  for (const incident of sequence) incidents.push(await new Player(lab, truth, incident, options).play());
  return { lab, events: [...lab.recorded()], incidents };
}

function castOf(lab: DrivenLab, key: string): Cast {
  const replicas = replicasIn(lab);
  const [a, b, c, heir] = replicas[0]!.replica.ring.owners(key as Key, 4) as [NodeId, NodeId, NodeId, NodeId];
  const leader = leaderIn(lab)?.node ?? a;
  const voters = replicas.filter(({ replica }) => replica.strong.groups[0]?.raft.role === "follower");
  const added = lab
    .recorded()
    .filter(({ name }) => name === "node-added")
    .map(({ detail }) => detail!["node"] as string);
  const highest = Math.max(founders, ...added.map((node) => Number(node.slice("node-".length))));
  return {
    key,
    a,
    b,
    c,
    heir,
    leader,
    follower: voters[0]?.node ?? b,
    newcomer: asNodeId(`node-${highest + 1}`),
  };
}

const mending: Step = step(command("hand.set", { on: false }), command("partition.heal", { all: true }), {
  kind: "revive",
});

class Player {
  readonly #lab: DrivenLab;
  readonly #incident: Incident;
  readonly #options: PlayOptions;
  readonly #truth: Truth;
  readonly #contexts = new Map<string, DataAnswer["context"]>();
  #message: string | undefined;

  constructor(lab: DrivenLab, truth: Truth, incident: Incident, options: PlayOptions) {
    this.#lab = lab;
    this.#incident = incident;
    this.#options = options;
    this.#truth = truth;
  }

  async play(): Promise<PlayedIncident> {
    const incident = this.#incident;
    const cast = castOf(this.#lab, incident.key);
    const members = replicasIn(this.#lab).map(({ node }) => node);
    const steps: PlayedStep[] = [];
    for (const each of [...incident.steps(cast), mending]) {
      steps.push(await this.#step(each));
      await this.#options.afterStep?.(this.#lab, incident, steps.length - 1);
    }
    this.#truth.noteLosses();
    return { incident, cast, members, after: steps[0]!.after, last: steps.at(-1)!.last, steps };
  }

  async #step(planned: Step): Promise<PlayedStep> {
    const { fault, acts, instead = [] } = planned;
    const isLeftOut = (this.#options.without ?? []).some(
      (each) => each.incident === this.#incident && each.fault === fault,
    );
    const after = this.#lab.recorded().length;
    this.#message = undefined;
    this.#truth.beginStep();
    for (const act of isLeftOut ? instead : acts) await this.#act(act);
    if (planned === mending) await this.#rest();
    await this.#truth.endStep();
    return {
      number: this.#truth.steps.length - 1,
      fault,
      isLeftOut,
      after,
      last: this.#lab.recorded().length,
      message: this.#message,
      facts: this.#truth.steps.at(-1)!,
    };
  }

  async #act(act: Act): Promise<void> {
    const { world } = this.#lab.lab;
    switch (act.kind) {
      case "request":
        return this.#request(act);
      case "command":
        return this.#finish(this.#lab.send(act.name, act.params), act.mayFail);
      case "action":
        return this.#finish(
          new Promise<void>((resolve, reject) =>
            world.act(act.action, (error) =>
              error === undefined ? resolve() : reject(new LabError("wrong_state", error)),
            ),
          ),
        );
      case "keep disks":
        return world.keepDisks(act.label);
      case "choice":
        return this.#choose(act);
      case "revive":
        return this.#revive();
      case "wait":
        return this.#wait(act.ms);
    }
  }

  async #request({ name, params }: Extract<Act, { kind: "request" }>): Promise<void> {
    const { client = "", key } = params;
    const context = name === "data.put" ? this.#contexts.get(client) : undefined;
    const owners = replicasIn(this.#lab)[0]!.replica.owners(key as Key);
    const asked: Asked = { step: this.#truth.steps.length - 1, params, owners };
    this.#truth.ask(asked);
    const answered = this.#answer(asked, this.#lab.send(name, { ...params, ...(context && { context }) }));
    if (this.#lab.state().byHand) return this.#act(command("hand.set", { on: true }));
    await this.#finish(answered);
    await this.#wait(afterAnswerMs);
  }

  async #answer(asked: Asked, sent: Promise<DataAnswer>): Promise<void> {
    try {
      asked.answer = await sent;
      if (asked.params.client !== undefined) this.#contexts.set(asked.params.client, asked.answer.context);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      asked.answer = null;
    }
  }

  async #choose({ choice, message: [words, from, to] }: Extract<Act, { kind: "choice" }>): Promise<void> {
    const { waiting } = this.#lab.state().byHand!;
    const found = waiting.find((each) => each.words === words && each.from === from && each.to === to);
    if (found === undefined) throw new Error(`No ${words} from ${from} to ${to} waits.`);
    this.#message = found.messageId;
    if (choice !== "hold") await this.#act(command(`hand.${choice}`, { id: found.id }));
  }

  async #revive(): Promise<void> {
    const starts = this.#lab
      .state()
      .nodes.filter(({ status }) => status !== "running")
      .map(({ id, status }) =>
        this.#lab.send(status === "paused" ? "node.resume" : "node.restart", { node: id }),
      );
    await this.#finish(Promise.all(starts));
  }

  /** Without a fault, the command that would end it may be refused. */
  async #finish(work: Promise<unknown>, mayFail = this.#options.without !== undefined): Promise<void> {
    let isSettled = false;
    const settled = Promise.allSettled([work]).finally(() => (isSettled = true));
    await this.#until("an answer", () => isSettled);
    const [outcome] = await settled;
    if (outcome.status === "rejected" && !(mayFail && outcome.reason instanceof LabError))
      throw outcome.reason;
  }

  async #rest(): Promise<void> {
    let healthyMs = 0;
    await this.#until("rest", () => {
      healthyMs = this.#isHealthy() ? healthyMs + tickMs : 0;
      return healthyMs > restMs;
    });
  }

  #isHealthy(): boolean {
    const replicas = replicasIn(this.#lab);
    const hasRaft = replicas.some(({ replica }) => replica.strong.groups.length > 0);
    if (hasRaft && leaderIn(this.#lab) === undefined) return false;
    return replicas.every(({ replica }) => {
      const alive = replica.members().filter(({ status }) => status === "alive");
      return replica.isSettled && alive.length === replicas.length && replica.allHints().length === 0;
    });
  }

  async #wait(ms: number): Promise<void> {
    for (let waited = 0; waited < ms; waited += tickMs) this.#tick();
    await setImmediate();
  }

  async #until(what: string, isDone: () => boolean): Promise<void> {
    await setImmediate();
    for (let waited = 0; !isDone(); waited += tickMs) {
      if (waited > waitMsMax) throw new Error(`"${this.#incident.name}" waits in vain for ${what}.`);
      this.#tick();
      await setImmediate();
    }
  }

  #tick(): void {
    this.#lab.lab.advance(tickMs);
    this.#truth.glance();
  }
}
