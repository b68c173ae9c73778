/**
 * The ending of a run with a load, for every kind of node: heal, settle, and read finally at each node that should be up.
 *
 * A fixed calm would not do: Sentinel demotes an old master only 10 s after a heal, and an earlier read finds the writes
 * that it is about to lose. So a kind that can tell is asked whether its cluster is ready again. A read that fails is
 * repeated, because a correct cluster may still be electing a leader.
 *
 * Source: Kingsbury, Jepsen, for the final reads after the nemesis has stopped.
 */
import { checkAnswers } from "../../checks/check-answers.ts";
import { errorsAsReads } from "../../checks/answers/errors.ts";
import { finalClientAt, retryClientAt } from "../../checks/evidence/final-reads.ts";
import { hasSucceeded, isWrite, keysReadBy, kindOf } from "../../checks/evidence/touches.ts";
import type { History, Limits, Operation, Outcome, Verdict } from "../../checks/types.ts";
import { canonical, isList } from "../../checks/value.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Invocation } from "../../workloads/types.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { Acts } from "../run/acts.ts";
import type { ClusterWatch } from "../run/cluster.ts";
import { Planned } from "../run/planned.ts";
import type { Scenario } from "../schema.ts";
import type { Client } from "./client.ts";
import { historyFor, historyOf } from "./history.ts";
import { needsRetry, Retries, type RetrySetting } from "./retries.ts";
import type { Dialect } from "../dialect.ts";
import { catchUpMs, type FinalReader, finalReadersOf } from "./final-readers.ts";

const readyWithinMs = 30_000;
const askEveryMs = 250;
/** How long a node may go without an answer. After faults, that must be enough for several elections. */
const patienceMs = { calm: 5_000, afterFaults: 20_000 };
/** The nodes wait while the ending asks for a verdict. */
const quickLimits: Limits = { states: 200_000, isTimeUp: () => false };

export interface EndingParts {
  readonly scenario: Scenario;
  readonly client: Client;
  readonly acts: Acts;
  readonly cluster: ClusterWatch;
  readonly dialect: Dialect;
}

/** A part of the ending. What it yields begins something, and calls its argument when that is over. */
type Steps<Result = void> = Generator<(over: () => void) => void, Result>;

function play(steps: Steps, done: () => void): void {
  const step = steps.next();
  if (step.done) done();
  else step.value(() => play(steps, done));
}

const isRead = (operation: Operation) => Number(keysReadBy(operation).length > 0 && !isWrite(operation));

export class Ending {
  /** What happens now, as a clause. */
  doing: string | undefined;
  /** The nodes that should be up, once the faults are healed. */
  nodes: readonly NodeId[] = [];
  /** A sentence, if the cluster did not become ready again. */
  unready: string | null = null;
  readonly #parts: EndingParts;
  readonly #workloads: readonly FinalReader[];
  #patienceMs = patienceMs.calm;
  #unused = 1_000_000;

  constructor(parts: EndingParts) {
    this.#parts = parts;
    this.#workloads = finalReadersOf(parts.scenario, parts.client);
  }

  get hasFinalReads(): boolean {
    return this.#workloads.length > 0;
  }

  start(done: () => void): void {
    play(this.#all(), done);
  }

  get #now(): TimeMs {
    return this.#parts.acts.timers.now;
  }

  /** The restarted programs that get writes. A script makes its own, and Maelstrom makes none. */
  get #restarted(): NodeId[] {
    const { scenario, client, cluster } = this.#parts;
    const isWanted = scenario.expect.some(
      (each) => "workload" in each && each.workload.maelstromRules !== true,
    );
    if (client.own === undefined || !scenario.load?.for || !isWanted) return [];
    return this.nodes.filter((node) => cluster.restarted.has(node));
  }

  *#all(): Steps {
    const { scenario, client, cluster } = this.#parts;
    const { realTime } = client;
    // A storm of simulated nodes has had its calm.
    const calmMs = realTime ? (scenario.calm ?? (this.hasFinalReads ? realTime.calmMs : 0)) : 0;
    if (!this.hasFinalReads) return yield* this.#calm(calmMs);
    if (this.#parts.acts.hasHadFaults) {
      this.#patienceMs = patienceMs.afterFaults;
      yield* this.#heal();
    }
    this.nodes = client.locations?.(cluster.shouldBeUp) ?? cluster.shouldBeUp;
    let healed = this.#now;
    yield* this.#calm(calmMs);
    yield* this.#awaitReady();
    const unread = new Set(this.#workloads);
    for (const workload of this.#workloads) {
      const retries = this.#retriesOf(workload);
      // A user's write may overwrite a value and so hide its loss, and a program's gossip about a write may bring
      // back what a restart has lost. Therefore the clients also read before it.
      const mayHideLoss = workload.type === "own" || (workload.isEventual && this.#restarted.length > 0);
      if (mayHideLoss && retries.length > 0) {
        const isAnswered = yield* this.#readFinally(workload, healed);
        if (!isAnswered || ["invalid", "broken"].includes(this.#verdictSoFar(workload))) {
          unread.delete(workload);
          continue;
        }
      }
      if (!(yield* this.#retryWrites(workload, retries)) || !workload.isEventual) continue;
      healed = this.#now;
      yield* this.#calm(calmMs);
    }
    for (const workload of unread) yield* this.#readFinally(workload, healed);
  }

  *#wait(ms: TimeMs): Steps {
    if (ms > 0) yield (over) => this.#parts.acts.timers.set(this.#now + ms, over);
  }

  *#calm(ms: TimeMs): Steps {
    if (ms > 0) this.doing = `the nodes have ${formatDuration(ms)} to catch up`;
    yield* this.#wait(ms);
  }

  /** A storm repairs its own faults. A node that a step has killed may have been replaced, so most kinds leave it down. */
  *#heal(): Steps {
    const { scenario, client, acts, cluster } = this.#parts;
    const { steps, planned } = scenario;
    if (steps.length === 0 && (planned === undefined || planned.until !== undefined)) return;
    const plan = {
      faults: [],
      operations: [],
      until: this.#now,
      restarts: client.realTime?.restarts ?? false,
    };
    yield (over) => new Planned({ acts, cluster, timers: acts.timers, plan, calm: 0, over }).start();
  }

  *#awaitReady(): Steps {
    const { acts, cluster } = this.#parts;
    const latest = this.#now + readyWithinMs;
    let missing: string | null = null;
    const ask = (over: () => void) =>
      acts.observe("ready again", (views) => {
        missing = cluster.kind.unready!(acts.running, views);
        over();
      });
    while (cluster.kind.unready !== undefined) {
      yield ask;
      if (missing === null) return;
      if (this.#now >= latest) break;
      this.doing = `waiting until the cluster is ready again: ${String(missing)}`;
      yield* this.#wait(askEveryMs);
    }
    if (missing === null) return;
    const value = `The cluster was not ready again ${formatDuration(readyWithinMs)} after the calm: ${String(missing)}.`;
    this.unready = value;
    yield (over) => acts.perform({ name: "note", value: value.slice(0, 1_000) }, over);
  }

  #history({ type, check }: FinalReader): History {
    const { acts, client, dialect, scenario } = this.#parts;
    const { records } = acts.calls;
    const calls = (check && dialect.checked?.(check, records, scenario.cluster).calls) ?? records;
    return historyOf({ calls, events: [] }, client, type);
  }

  /** Returns the operation of the last call that the invocation needed. */
  *#ask(invocation: Invocation, node: NodeId, name: string, like: Operation | undefined): Steps<Operation> {
    const { acts, client } = this.#parts;
    const action = client.encode(invocation, node, like && acts.calls.at(like.invoked).call.request);
    yield (over) => acts.perform(action, over, name);
    return historyOf({ calls: [acts.calls.lastOf(name)], events: [] }, client, invocation.type)[0]!;
  }

  #retriesOf(workload: FinalReader): Retries[] {
    const { acts, cluster, client, scenario } = this.#parts;
    if (workload.retry === undefined || this.nodes.length === 0) return [];
    const setting: RetrySetting = {
      servers: client.servers,
      isWhole: cluster.in("down").length === 0,
      hasHadFaults: acts.hasHadFaults,
      hasLoad: scenario.load?.for !== 0,
      restarted: this.#restarted,
    };
    return [...Map.groupBy(this.#history(workload).filter(isWrite), kindOf).values()]
      .filter((attempts) => needsRetry(attempts, setting))
      .map((attempts) => new Retries(attempts, this.nodes, setting));
  }

  /** Tells bad luck from a system that has not recovered. Returns true when it has written something. */
  *#retryWrites(workload: FinalReader, kinds: readonly Retries[]): Steps<boolean> {
    const latest = this.#now + this.#patienceMs;
    for (const retries of kinds) {
      const { like } = retries;
      this.doing = `the clients try ${like.f} again`;
      for (let node = retries.next(false); node !== undefined; node = retries.next(this.#now >= latest)) {
        const invocations = workload.retry!(like, (this.#unused += 2), this.#history(workload));
        const outcome = yield* this.#write(invocations, node, like);
        retries.add(node, outcome);
        if (outcome !== "ok") yield* this.#wait(askEveryMs);
      }
    }
    return kinds.some(({ hasWritten }) => hasWritten);
  }

  *#write(invocations: readonly Invocation[], node: NodeId, like: Operation): Steps<Outcome> {
    for (const invocation of invocations) {
      const operation = yield* this.#ask(invocation, node, retryClientAt(node), like);
      if (operation.outcome === "unknown") return "unknown";
      if (!hasSucceeded(operation) || !isWrite(operation)) return "fail";
    }
    return "ok";
  }

  /** "broken": the checker has thrown. It will do so again when the run is judged, which then says why. */
  #verdictSoFar(workload: FinalReader): Verdict["verdict"] | "broken" {
    const { acts, client } = this.#parts;
    const { model } = workload;
    try {
      if (typeof model !== "string") return model.judge(this.#history(workload), quickLimits, {}).verdict;
      const history = historyFor(model, { calls: acts.calls.records, events: [] }, client);
      return checkAnswers(model, history, quickLimits).verdict;
    } catch {
      return "broken";
    }
  }

  /** Repeats the reads while nodes may still catch up. Returns false when a node has not answered. */
  *#readFinally(workload: FinalReader, healed: TimeMs): Steps<boolean> {
    const { scenario, client } = this.#parts;
    const latest = workload.isEventual && scenario.calm === undefined ? healed + catchUpMs : -Infinity;
    const areInstances = client.servers === "instances";
    this.doing = "the clients read at every node";
    for (;;) {
      const began = this.#now;
      const answers = yield* this.#readEverywhere(workload);
      if (answers.has(null)) return false;
      // An application may have many keys, and the first that is read must have had its time too.
      if ((areInstances ? began : this.#now) >= latest) return true;
      const isBehind =
        answers.size > 1 || (areInstances && ["invalid", "unknown"].includes(this.#verdictSoFar(workload)));
      if (!isBehind) return true;
      // Each round is in the proof of a failure, so an application is asked less and less often.
      yield* this.#wait(areInstances ? Math.min(this.#now - healed, latest - this.#now) : 2 * askEveryMs);
    }
  }

  /** Returns the different answers of the nodes, and null for a node that gave none. */
  *#readEverywhere(workload: FinalReader): Steps<ReadonlySet<string | null>> {
    const history = this.#history(workload);
    const reads = workload.finalReads(history);
    // A read of a key shows which options its readers have, such as their quorum.
    const likes = new Map(history.toSorted((a, b) => isRead(a) - isRead(b)).map((each) => [each.key, each]));
    const answers = new Set<string | null>();
    let open = this.nodes.length;
    if (open === 0 || reads.length === 0) return answers;
    yield (over) => {
      for (const node of this.nodes)
        play(this.#readAt(node, workload.model, reads, likes, answers), () => --open === 0 && over());
    };
    return answers;
  }

  /** Adds all that the node has answered to `answers`, or null. A node that gives up one read is not asked the others. */
  *#readAt(
    node: NodeId,
    model: FinalReader["model"],
    reads: readonly Invocation[],
    likes: ReadonlyMap<string | null, Operation>,
    answers: Set<string | null>,
  ): Steps {
    const outputs: string[] = [];
    for (const read of reads) {
      const latest = this.#now + this.#patienceMs;
      const like = likes.get(read.key === undefined ? null : String(read.key));
      for (;;) {
        const asked = yield* this.#ask({ ...read, isFinal: true }, node, finalClientAt(node), like);
        const { outcome, output } = typeof model === "string" ? errorsAsReads([asked], model)[0]! : asked;
        if (outcome === "ok")
          outputs.push(isList(output) ? output.map(canonical).sort().join() : canonical(output));
        if (outcome === "ok") break;
        // A malformed reply has failed the run, whatever follows.
        if (this.#now >= latest || asked.error === "malformed-reply") return void answers.add(null);
        yield* this.#wait(askEveryMs);
      }
    }
    answers.add(outputs.join("\n"));
  }
}
