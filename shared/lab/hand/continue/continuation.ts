/**
 * The commands that continue a demonstration from one of its steps, in a real or a simulated lab.
 *
 * Processes cannot go back. So a second cluster repeats the steps unseen, while the live one goes on and takes commands.
 * Guarantee: the live cluster ends only after the second one was found equal to the recording.
 */
import type { CommandParams, CommandResults, DataAnswer, LabState } from "../../../contract/contract.ts";
import { badInput, LabError } from "../../../contract/errors.ts";
import type { Continuing } from "../../../contract/hand.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import { plural } from "../../../text/phrases.ts";
import type { LabCluster } from "../../cluster.ts";
import { Repeater } from "./repeater.ts";
import type { ContinuingLab } from "./types.ts";

interface Work {
  progress: Continuing;
  /** Why it must end early. */
  ending: LabError | null;
  readonly ended: PromiseWithResolvers<void>;
  readonly over: PromiseWithResolvers<void>;
}

export class Continuation {
  readonly #lab: ContinuingLab;
  readonly #answers = new WeakMap<LabCluster, readonly Promise<DataAnswer>[]>();
  #work: Work | null = null;

  constructor(lab: ContinuingLab) {
    this.#lab = lab;
  }

  get state(): Pick<LabState, "continuing"> {
    return this.#work === null ? {} : { continuing: this.#work.progress };
  }

  async steps({ from }: CommandParams<"hand.steps">): Promise<CommandResults["hand.steps"]> {
    const { steps, problem } = await this.#lab.read(from, undefined);
    return { steps, problem };
  }

  /** Throws LabError while steps are being repeated. */
  checkIdle(): void {
    if (this.#work !== null)
      throw new LabError(
        "wrong_state",
        "Steps are being repeated on a new cluster: wait until that ends, or cancel it.",
      );
  }

  /** Makes `hand.continue` reject, unless it is replacing the cluster already. Resolves when it is over. */
  async end(why = new LabError("refused", "Continuing was cancelled. Nothing was changed.")): Promise<void> {
    if (this.#work === null) return;
    this.#work.ending ??= why;
    this.#work.ended.resolve();
    await this.#work.over.promise;
  }

  async continue(params: CommandParams<"hand.continue">): Promise<CommandResults["hand.continue"]> {
    this.checkIdle();
    const work: Work = {
      progress: { step: 0, of: params.step ?? 0 },
      ending: null,
      ended: Promise.withResolvers(),
      over: Promise.withResolvers(),
    };
    this.#work = work;
    this.#lab.onChange();
    try {
      return await this.#repeat(params, work);
    } finally {
      this.#work = null;
      work.over.resolve();
      this.#lab.onChange();
    }
  }

  async #repeat(
    { from, step: wanted, allowCode }: CommandParams<"hand.continue">,
    work: Work,
  ): Promise<CommandResults["hand.continue"]> {
    const demonstration = await this.#lab.read(from, allowCode);
    const { length } = demonstration.steps;
    const step = wanted ?? length;
    const repetition = demonstration.upTo(Math.min(step, length));
    if (step > length)
      throw badInput(`There is no step ${step}: this recording has ${plural(length, "step")}.`);
    const report = (begun: number): void => {
      if (work.ending !== null) throw work.ending;
      work.progress = { step: begun, of: step };
      this.#lab.onChange();
    };
    report(0);
    const attempt = await this.#lab.prepare(repetition.cluster, allowCode ?? []);
    const repeater = new Repeater(attempt, repetition, work.ended.promise);
    try {
      await attempt.start();
      await repeater.play(report);
      report(step);
      await repeater.compare(step);
      report(step);
    } catch (error) {
      await attempt.discard();
      throw work.ending ?? error;
    }
    this.#answers.set(attempt.cluster, repeater.answers);
    await attempt.adopt();
    const { waiting } = attempt.cluster.hand!;
    return { waiting, earlier: demonstration.session, requests: repeater.requests };
  }

  answer(request: number): Promise<DataAnswer> {
    const live = this.#lab.live();
    const answers = (live && this.#answers.get(live)) ?? [];
    const answer = answers[request - 1];
    if (answer !== undefined) return answer;
    throw badInput(
      `There is no request ${request}: this cluster has repeated ${plural(answers.length, "request")}.`,
    );
  }
}

/** `cancelOther` is the cluster's own `hand.cancel`. */
export const continuingHandlers = (continuation: () => Continuation, cancelOther: Handlers["hand.cancel"]) =>
  ({
    "hand.steps": (params) => continuation().steps(params),
    "hand.continue": (params) => continuation().continue(params),
    "hand.answer": ({ request }) => continuation().answer(request),
    "hand.cancel": async (params) => {
      await (continuation().state.continuing === undefined ? cancelOther(params) : continuation().end());
    },
  }) satisfies Partial<Handlers>;
