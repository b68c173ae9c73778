/**
 * Repeats the acts of a demonstration on a new cluster, and compares that cluster with the recording.
 *
 * It never waits for a recorded time. By hand, an act begins when the nodes have settled. While they run by themselves
 * they never settle, so it begins when they hold what they held in the recording at that point.
 */
import type { DataAnswer } from "../../../contract/contract.ts";
import { LabError } from "../../../contract/errors.ts";
import type { RepeatedRequest } from "../../../contract/hand.ts";
import { labLane } from "../../../events/event.ts";
import { withoutAbsent } from "../../../fields.ts";
import { isHandAction } from "../../../scenario/schema/by-hand.ts";
import { plural } from "../../../text/phrases.ts";
import { EventLog } from "../../../trace/event-log.ts";
import type { LabCluster } from "../../cluster.ts";
import { endFaults } from "../../end-faults.ts";
import { sendRequest } from "../../requests.ts";
import { type Hand, isNamed } from "../hand.ts";
import { answerFacts, differences, labelsFor, nodeFacts, stampFacts, waitingFacts } from "./facts.ts";
import { apartMs, isOfNetwork, onNetwork, performerOf } from "./performers.ts";
import type { Act, Attempt, Fact, RepeatedCall, Repetition } from "./types.ts";
import { WallClocks } from "./wall-clocks.ts";

/** Steps are told apart by their times, and a node's events have whole milliseconds. */
const gapMs = 2;
const lookMs = 20;
/** Nodes that run by themselves get as long as they had in the recording, within these bounds. */
const [catchUpMsMin, catchUpMsMax] = [3_000, 20_000];
/** Nodes finish some work on a short timer, such as saving what they have applied. */
const restMsMax = 75;
const differencesMax = 3;
/** So many of the lab's own writes are repeated at once. */
const bulkMax = 16;

/** These end only when messages have been delivered. */
const needingMessages: ReadonlySet<string> = new Set(["stop", "remove", "transfer", "voters"]);

const refusal = (sentences: string): LabError =>
  new LabError(
    "refused",
    `${sentences} Nothing was changed. If a random timer caused the difference, try again.`,
  );

export class Repeater {
  /** In the order of `requests`. */
  readonly answers: Promise<DataAnswer>[] = [];
  readonly #requests: RepeatedRequest[] = [];
  readonly #attempt: Attempt;
  readonly #cluster: LabCluster;
  readonly #hand: Hand;
  readonly #repetition: Repetition;
  readonly #ended: Promise<void>;
  readonly #eventLog = EventLog.of([]);
  readonly #contexts = new Map<string, DataAnswer["context"]>();
  readonly #sessions = new Map<string, string>();
  #isEnded = false;
  /** The nodes have once failed to reach the state of the recording, so it is not worth another long wait. */
  #hasStrayed = false;

  /** When `ended` resolves, it stops as soon as it can. */
  constructor(attempt: Attempt, repetition: Repetition, ended: Promise<void>) {
    this.#attempt = attempt;
    this.#cluster = attempt.cluster;
    this.#hand = attempt.cluster.hand!;
    this.#repetition = repetition;
    this.#ended = ended.finally(() => {
      this.#isEnded = true;
      this.#hand.cancel();
    });
  }

  get requests(): RepeatedRequest[] {
    return this.#requests.map((request) => ({ ...request }));
  }

  /** `onStep` gets the number of each step that begins. Rejects with LabError when one is not possible. */
  async play(onStep: (step: number) => void): Promise<void> {
    const wallClocks = new WallClocks(this.#cluster, this.#repetition);
    let before: Act | undefined;
    // They come at random times. Those of the first run are among the acts.
    await this.#cluster.tempo.skipRepairs(true);
    const bulk: Promise<unknown>[] = [];
    for (const act of this.#repetition.acts) {
      const isInBulk = act.isInBulk === true && !this.#hand.isOn;
      if (bulk.length >= (isInBulk ? bulkMax : 1))
        await Promise.race([Promise.all(bulk.splice(0)), this.#ended]);
      if (isInBulk && !this.#isEnded) {
        bulk.push(Promise.allSettled([this.#send(act.request!)]));
        continue;
      }
      if (!this.#hand.isOn)
        await this.#catchUp(act, act.after - (before?.after ?? this.#repetition.recorded.first));
      if (this.#isEnded) return;
      if (before !== undefined && before.step !== act.step && [before.action, act.action].every(isOfNetwork))
        await this.#cluster.run(this.#hand.sleep(apartMs));
      before = act;
      onStep(act.step);
      await wallClocks.stopFor(act);
      if (act.announcement !== undefined) this.#cluster.recorder.lab("demonstration", act.announcement);
      try {
        await this.#perform(act);
      } catch (error) {
        if (!(error instanceof LabError)) throw error;
        throw refusal(`Step ${act.step} could not be repeated on the new cluster. ${error.message}`);
      }
      await this.#cluster.run(this.#hand.sleep(gapMs));
    }
    await wallClocks.release();
    await this.#cluster.tempo.skipRepairs(false);
    if (before !== undefined && isOfNetwork(before.action))
      await this.#cluster.run(this.#hand.sleep(apartMs));
  }

  /** Rejects with LabError when the cluster differs. Otherwise its waiting messages get the labels of the recording. */
  async compare(step: number): Promise<void> {
    const { recorded, tellsWaiting } = this.#repetition;
    await this.#cluster.run(this.#hand.settle());
    const repeated = await this.#read();
    // Older recordings have no timestamps.
    const tellsStamps = stampFacts(recorded).length > 0;
    const factsOf = (eventLog: EventLog): Fact[] => [
      ...nodeFacts(eventLog, null).filter(({ isLoose }) => isLoose !== true),
      ...answerFacts(eventLog),
      ...(tellsStamps ? stampFacts(eventLog) : []),
      ...(tellsWaiting ? waitingFacts(eventLog) : []),
    ];
    const found = differences(factsOf(recorded), factsOf(repeated));
    if (found.length > 0) {
      const more = found.length - differencesMax;
      const rest = more > 0 ? [`There ${more === 1 ? "is" : "are"} ${plural(more, "more difference")}.`] : [];
      const head = `The new cluster differs from the recording after step ${step}.`;
      throw refusal([head, ...found.slice(0, differencesMax), ...rest].join(" "));
    }
    if (tellsWaiting) this.#hand.relabel(labelsFor(repeated, recorded));
  }

  async #perform(act: Act): Promise<void> {
    const { action, request, partition, pace, isRestored, isOvertaken, endsAllFaults } = act;
    const [cluster, hand] = [this.#cluster, this.#hand];
    if (isRestored && (action.name === "deliver" || action.name === "drop")) {
      const found = hand.waiting.filter((each) => isNamed(action.value, each))[(action.value.nth ?? 1) - 1];
      return found && cluster.run(hand.choose(action.name, found.id, { restored: true }));
    }
    if (pace !== undefined && pace !== cluster.tempo.pace)
      await cluster.tempo.setPace(pace, { restored: true });
    const perform = endsAllFaults
      ? endFaults
      : partition === undefined
        ? performerOf(action, this.#repetition.cluster.kind)
        : onNetwork((network) => network.makePartition(partition));
    const done = request === undefined ? perform!(cluster) : this.#send(request);
    if (request === undefined && !needingMessages.has(action.name)) await done;
    else {
      // It may have failed in the first run too. The comparison tells.
      const over = Promise.allSettled([done]);
      if (!hand.isOn && !isOvertaken) await Promise.race([over, this.#ended]);
    }
    if (!isHandAction(action)) await cluster.run(hand.settle());
  }

  #send({ node, sent, as, contextOf, caller, continuesSession }: RepeatedCall): Promise<unknown> {
    const context = contextOf === undefined ? sent.context : this.#contexts.get(contextOf);
    if (contextOf !== undefined && context === undefined)
      throw new LabError(
        "wrong_state",
        `The step needs the context of the request "${contextOf}", which has not succeeded.`,
      );
    const session = continuesSession ? this.#sessions.get(caller!) : undefined;
    const answer = sendRequest(this.#cluster, node, { ...sent, ...withoutAbsent({ context, session }) });
    const { client, op, key, value } = sent;
    const number = this.answers.push(answer);
    const request = { number, op, node, key, ...withoutAbsent({ client, value }), isOpen: true };
    this.#requests.push(request);
    void Promise.allSettled([answer]).then(() => (request.isOpen = false));
    const keep = (given: DataAnswer): void => {
      this.#contexts.set(as, given.context);
      if (caller !== undefined && given.session !== undefined) this.#sessions.set(caller, given.session);
    };
    return answer.then(keep);
  }

  async #catchUp({ after }: Act, hadMs: number): Promise<void> {
    const { recorded } = this.#repetition;
    const wanted = nodeFacts(recorded, after);
    const limitMs = this.#hasStrayed ? lookMs : Math.min(catchUpMsMax, Math.max(catchUpMsMin, hadMs));
    for (let waitedMs = 0; !this.#isEnded; waitedMs += lookMs) {
      this.#hasStrayed = differences(wanted, nodeFacts(await this.#read(), null)).length > 0;
      if (!this.#hasStrayed || waitedMs >= limitMs) break;
      await this.#cluster.run(this.#hand.sleep(lookMs));
    }
    const busy = recorded.all.findLast(
      ({ at, type, node }) => at <= after && type === "local" && node !== labLane,
    );
    await this.#cluster.run(this.#hand.sleep(Math.min(restMsMax, after - (busy?.at ?? after))));
  }

  async #read(): Promise<EventLog> {
    this.#eventLog.append((await this.#attempt.events()).slice(this.#eventLog.size));
    return this.#eventLog;
  }
}
