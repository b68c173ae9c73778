/**
 * Turns the requests of a test into the steps of an open run, and writes them down as a scenario that `lightcone run`
 * can play again. Each step is checked as that of a file is.
 */
import { parse } from "yaml";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import { codePathsOf } from "../../../shared/scenario/code-files.ts";
import { describeCondition } from "../../../shared/scenario/describe.ts";
import { parseStep } from "../../../shared/scenario/parse/open-step.ts";
import type { CallAnswer } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { testActionNames } from "../../../shared/scenario/schema/test-actions.ts";
import { yamlOf } from "../../../shared/scenario/write/yaml.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { ScenarioError } from "../../../shared/text/settings/problem.ts";
import { scenarioIn } from "../../scenario/read-scenario.ts";
import type { StepSource } from "../../scenario/real-run.ts";
import { agreeToCode } from "../run/allow-code.ts";
import type { NamedScenario } from "../kind-playing.ts";
import { withCodeLoaded } from "../run/scenario-argument.ts";
import { duration } from "../../../shared/text/duration.ts";
import type { Answer, Asked, FromLab, Ready, Request } from "./messages.ts";
import { afterAwake, awakeNow } from "../../standstill.ts";

/** Messages name this instead of a file. */
const origin = "startSystem";
/** A load without `for` lasts until the verdict, but at most so long. */
const openLoadMs = 3_600_000;

/** A step as a file has it. */
type Written = Record<string, unknown>;
type Give = Parameters<StepSource["ready"]>[1];

export class Script implements StepSource {
  readonly named: NamedScenario;
  readonly #send: (message: FromLab) => void;
  readonly #isLoadOpen: boolean;
  readonly #written: Written[] = [];
  /** The steps that have not ended, by their number. */
  readonly #underWay = new Map<number, { readonly id: number; readonly client: unknown }>();
  /** Present from the moment when the system is ready. The test asks nothing before. */
  #run: { readonly scenario: Scenario; readonly give: Give; readonly readyAt: number } | undefined;
  /** When the test asked for the verdict. */
  #closedAtMs: number | undefined;

  /** The test names its files itself, so their code needs no further agreement. Rejects with one sentence. */
  static async open(source: Written, send: (message: FromLab) => void): Promise<Script> {
    const { load } = source;
    const isLoadOpen = typeof load === "object" && load !== null && !("for" in load);
    const text = yamlOf(isLoadOpen ? { ...source, load: { ...load, for: "1s" } } : source);
    try {
      const read = scenarioIn(text, origin, process.cwd());
      await agreeToCode(origin, [], {}, codePathsOf(read.scenario));
      if (read.scenario.cluster.system === undefined)
        throw badInput(`"system" must name a shipped system or a system file.`);
      return new Script(await withCodeLoaded(read, origin), isLoadOpen, send);
    } catch (error) {
      // The test has never seen the text, so a line of it would not help.
      if (!(error instanceof ScenarioError) || error.file !== origin) throw error;
      throw badInput(`${origin}: ${error.problem}`);
    }
  }

  private constructor(named: NamedScenario, isLoadOpen: boolean, send: (message: FromLab) => void) {
    const { scenario } = named;
    this.named = isLoadOpen
      ? { ...named, scenario: { ...scenario, load: { ...scenario.load!, for: openLoadMs } } }
      : named;
    this.#isLoadOpen = isLoadOpen;
    this.#send = send;
  }

  /** The scenario with the steps so far, each at the time at which the test gave it. */
  get text(): string {
    const source = parse(this.named.text) as Written;
    const lastedMs = this.#closedAtMs ?? this.#nowMs;
    const loadMs = Math.max(1, lastedMs, this.named.scenario.storm?.for ?? 0);
    const load = this.#isLoadOpen && { load: { ...(source["load"] as Written), for: `${loadMs}ms` } };
    const last = { at: `${lastedMs}ms`, do: { note: "the test ends" } };
    return yamlOf({ ...source, ...load, steps: [...this.#written, last] });
  }

  get hasBegun(): boolean {
    return this.#run !== undefined;
  }

  get #nowMs(): number {
    return this.#run === undefined ? 0 : Math.round(awakeNow() - this.#run.readyAt);
  }

  ready(scenario: Scenario, give: Give, ports: Ready["ports"], password: string): void {
    this.#run = { scenario, give, readyAt: awakeNow() };
    const { nodes } = scenario.cluster;
    this.#send({ kind: "reply", id: 0, result: { nodes, ports, password, actions: testActionNames } });
  }

  played(number: number, answer: CallAnswer | undefined): void {
    const { id } = this.#underWay.get(number)!;
    this.#underWay.delete(number);
    this.#send({ kind: "reply", id, result: answer && answerOf(answer) });
  }

  /** A request that is refused leaves the run as it was. */
  take({ id, request }: Asked): void {
    try {
      if (this.#closedAtMs !== undefined)
        throw new LabError(
          "refused",
          "The system takes no more steps after verify(): await each step before calling verify().",
        );
      this.#carryOut(id, request);
    } catch (error) {
      this.#send({ kind: "refusal", id, message: messageOf(error) });
    }
  }

  #carryOut(id: number, request: Request): void {
    switch (request.kind) {
      case "act":
        return this.#step(id, { do: { [request.name]: request.value } });
      case "call": {
        const { node, client = this.#freeClientAt(node) } = request;
        return this.#step(id, { do: { call: { node, client, request: request.request } } }, client);
      }
      case "wait-for": {
        const { condition: when, within } = request;
        const waiting = { when, ...(within !== undefined && { within }) };
        const checked = parseStep({ ...waiting, do: { note: "-" } }, this.#run!.scenario);
        const note = `the test has waited for ${describeCondition(checked.when!)}`.slice(0, 1_000);
        return this.#step(id, { ...waiting, do: { note } });
      }
      case "wait":
        return this.#wait(id, request.duration);
      case "verify":
        return this.#close();
    }
  }

  /** A client has one request under way, so calls that a test makes at the same time each need their own. */
  #freeClientAt(node: unknown): string {
    const busy = new Set(this.#underWay.values().map(({ client }) => client));
    for (let number = 1; ; number++) {
      const client = `client-${String(node)}${number === 1 ? "" : `-${number}`}`;
      if (!busy.has(client)) return client;
    }
  }

  #step(id: number, written: Written, client?: unknown): void {
    const step = parseStep(written, this.#run!.scenario);
    // The test decides what it waits for. In the file, only a step that the test has not waited for says so.
    if (this.#underWay.has(this.#written.length)) this.#written.at(-1)!["background"] = true;
    this.#written.push({ at: `${this.#nowMs}ms`, ...written });
    this.#underWay.set(this.#written.length, { id, client });
    this.#run!.give({ kind: "next-step", step: { ...step, background: true } });
  }

  #wait(id: number, written: unknown): void {
    const { data: ms } = duration.safeParse(written);
    if (ms === undefined) throw badInput('wait() takes a duration like 250 or "5s".');
    afterAwake(ms, () => this.#send({ kind: "reply", id }), { ref: false });
  }

  #close(): void {
    if (this.named.scenario.expect.length === 0)
      throw new LabError("refused", `There is nothing to verify: give ${origin} a "load" or "expect".`);
    this.#closedAtMs = this.#nowMs;
    this.#run!.give({ kind: "no-more-steps", endsLoad: this.#isLoadOpen });
  }
}

const answerOf = (answer: CallAnswer): Answer =>
  answer.ok
    ? { outcome: "ok", value: answer.result ?? null }
    : { outcome: answer.definite ? "fail" : "unknown", error: answer.message };
