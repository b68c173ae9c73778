/** Works on a real or simulated lab by hand. Nodes are named by their numbers. */
import type { CommandParams, DataAnswer, LabConnection } from "../../../../shared/contract/contract.ts";
import type { LabError } from "../../../../shared/contract/errors.ts";
import type { ClusterState } from "../../../../shared/simulation/lab/cluster.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { NodeTruth } from "../../improvised/replicas/truth.ts";

export interface Subject {
  call: LabConnection["call"];
  /** Sends a command whose answer may take any time. */
  send: LabConnection["call"];
  state(): ClusterState | Promise<ClusterState>;
  recorded(): readonly RecordedEvent[] | Promise<readonly RecordedEvent[]>;
  until(check: () => unknown): Promise<unknown>;
  /** Waits for longer than any time-out of an eventual request. */
  talk(): Promise<void>;
}

export interface Examined extends Subject {
  /** What a running node of the store has in its own tables. */
  truthAt(node: string): Promise<NodeTruth>;
  wait(ms: number): Promise<void>;
}

export interface Asked {
  /** The values that it has returned, or its error code. */
  outcome: string[] | string;
  answer?: DataAnswer;
}

type Options = Partial<CommandParams<"data.delete">>;

export class Instructor {
  readonly lab: Subject;

  constructor(lab: Subject) {
    this.lab = lab;
  }

  async begin(cluster: CommandParams<"cluster.new"> = {}): Promise<void> {
    const replication = { antiEntropyInterval: 0, ...cluster.replication };
    await this.lab.call("cluster.new", {
      nodes: 3,
      load: 0,
      ...cluster,
      ...(cluster.kind === undefined && { replication }),
    });
    await this.lab.call("hand.set", { on: true });
  }

  put(node: number, value: string, options: Options = {}): Promise<Asked> {
    return this.#ask(() =>
      this.lab.send("data.put", { node: `node-${node}`, key: "cart", value, ...options }),
    );
  }

  get(node: number, options: Options = {}): Promise<Asked> {
    return this.#ask(() => this.lab.send("data.get", { node: `node-${node}`, key: "cart", ...options }));
  }

  /** Such as "copy 1>2 milk", the oldest first. */
  async waiting(): Promise<string[]> {
    const { waiting } = (await this.lab.state()).byHand!;
    return waiting.map(({ words, from, to, values = [] }) =>
      [words, `${from.slice(5)}>${to.slice(5)}`, ...values].join(" "),
    );
  }

  /** Chooses the oldest message whose line in `waiting` begins so. */
  async choose(choice: "deliver" | "drop" | "duplicate", line: string): Promise<number> {
    const lines = await this.waiting();
    const found = (await this.lab.state()).byHand!.waiting[lines.findIndex((each) => each.startsWith(line))];
    if (found === undefined) throw new Error(`"${line}" is not among: ${lines.join(", ")}`);
    await this.lab.call(`hand.${choice}`, { id: found.id });
    return found.id;
  }

  async deliver(...lines: string[]): Promise<void> {
    for (const line of lines) await this.choose("deliver", line);
  }

  deliverAll() {
    return this.lab.call("hand.deliverAll", {});
  }

  pass(ms?: number) {
    return this.lab.call("hand.passTime", ms === undefined ? {} : { ms });
  }

  /** Delivers all and lets time pass in turn, until the request has ended. */
  async finish(asked: Asked): Promise<Asked> {
    await this.deliverAll();
    for (let round = 0; asked.outcome === "waits" && round < 20; round++) {
      await this.pass();
      await this.deliverAll();
    }
    return asked;
  }

  /** All that the nodes have done so far. */
  async events(): Promise<readonly RecordedEvent[]> {
    // The lab writes what it has heard together with an act of its own.
    await this.lab.call("note", { text: "Look." });
    return (await this.lab.recorded()).filter(({ name }) => name !== "note");
  }

  async save() {
    return savedScenario(new HandEvents().add(await this.events()), { name: "By hand" });
  }

  /** Takes up a request that `hand.continue` has repeated. */
  answer(request: number): Promise<Asked> {
    return this.#ask(() => this.lab.send("hand.answer", { request }));
  }

  async #ask(send: () => Promise<DataAnswer>): Promise<Asked> {
    const asked: Asked = { outcome: "waits" };
    void send().then(
      (answer) =>
        Object.assign(asked, {
          answer,
          outcome: (answer.shown ?? answer.values.map(({ value }) => value)).toSorted(),
        }),
      ({ code }: LabError) => (asked.outcome = code),
    );
    await this.lab.call("hand.set", { on: true });
    return asked;
  }
}
