/** The scenarios of the site: those that come with it and those that somebody opened, and their runs. */
import { scenarios as built } from "virtual:site";
import type { LabState } from "../../shared/contract/contract.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { Handlers } from "../../shared/contract/handlers.ts";
import {
  type LoadedScenario,
  openedId,
  runBegun,
  scenarioInfoOf,
  stepsIn,
  usualSeed,
  worldFor,
} from "../../shared/contract/runs.ts";
import type { ScenarioRunState, World } from "../../shared/contract/studio.ts";
import type { Experiments } from "../../shared/kinds/experiments.ts";
import { hasScenarioEnding, looksLikeScenario } from "../../shared/scenario/recognise.ts";
import { TextError, tryDecodeText } from "../../shared/text/decode.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { fromBase64 } from "../base/bytes.ts";
import { inSlices } from "../base/slices.ts";
import { sourceOfRun } from "../../shared/contract/source.ts";
import { withVerdicts } from "../../shared/scenario/verdict-events.ts";
import { needsInstall, type SiteLab, type SitePart } from "./lab.ts";

const simulator = () => import("./simulator.ts");

type Outcome = Partial<ScenarioRunState>;

/** Throws LabError for what only an installed lab can play. */
function possibleWorld(loaded: LoadedScenario, wanted?: World): World {
  const world = worldFor(loaded, wanted);
  if (world === "real" || (world === "simulated" && scenarioInfoOf(loaded).isOnlyReal))
    throw needsInstall("A run on real processes");
  return world;
}

export class Scenarios implements SitePart {
  readonly #lab: SiteLab;
  readonly #opened = new Map<string, LoadedScenario>();
  /** The runs that have ended, by seed and text. The same two always give the same run. */
  readonly #played = new Map<string, Outcome>();
  #run: ScenarioRunState | null = null;
  #experiments: Experiments | undefined;
  #count = 0;
  #ending = new AbortController();

  constructor(lab: SiteLab) {
    this.#lab = lab;
  }

  state(): Partial<LabState> {
    return { studio: { run: this.#run, hunt: null, ...this.#experiments?.state } };
  }

  readonly handlers = {
    "scenario.list": () => ({ scenarios: [...built, ...[...this.#opened.values()].map(scenarioInfoOf)] }),
    "scenario.open": async ({ name, content }) => ({ scenario: await this.#open(name, fromBase64(content)) }),
    "scenario.start": async ({ scenario, world, seed = usualSeed }) => {
      const loaded = await this.#load(scenario);
      return { run: this.#start(loaded, possibleWorld(loaded, world), seed) };
    },
    "scenario.record": async ({ scenario, seed }) => ({
      session: await this.#record(await this.#load(scenario), seed, new AbortController().signal),
    }),
    "experiment.plan": async (params) => (await this.#experimenting())["experiment.plan"](params),
    "experiment.start": async (params) => (await this.#experimenting())["experiment.start"](params),
    "experiment.result": async (params) => (await this.#experimenting())["experiment.result"](params),
    "experiment.cancel": async (params) => (await this.#experimenting())["experiment.cancel"](params),
    "experiment.record": async (params) => (await this.#experimenting())["experiment.record"](params),
    "experiment.scenario": async (params) => (await this.#experimenting())["experiment.scenario"](params),
    "scenario.cancel": () => {
      this.#ending.abort();
      if (this.#run?.status === "running") this.#run = { ...this.#run, status: "cancelled" };
      return {};
    },
  } satisfies Partial<Handlers>;

  async #experimenting(): Promise<Experiments["handlers"]> {
    const { siteExperiments } = await import("./experiments.ts");
    this.#experiments ??= siteExperiments(this.#lab, {
      load: (id) => this.#load(id),
      record: (loaded, seed, signal) => this.#record(loaded, seed, signal),
    });
    return this.#experiments.handlers;
  }

  async #record(loaded: LoadedScenario, seed: number, signal: AbortSignal): Promise<string> {
    const { session, error } = await this.#play(loaded, possibleWorld(loaded), seed, signal, () => undefined);
    if (session == null) throw new LabError("refused", error ?? "The run was cancelled.");
    return session;
  }

  /** Returns the id of the file, or null when it is not a scenario. */
  async #open(name: string, bytes: Uint8Array): Promise<string | null> {
    const text = tryDecodeText(bytes, name);
    if (!hasScenarioEnding(name) && (text instanceof TextError || !looksLikeScenario(text))) return null;
    if (text instanceof TextError) throw badInput(text.message);
    const loaded = (await simulator()).load(openedId(name), name, text);
    this.#opened.set(loaded.id, loaded);
    return loaded.id;
  }

  async #load(id: string): Promise<LoadedScenario> {
    const opened = this.#opened.get(id);
    if (opened !== undefined) return opened;
    const info = built.find((each) => each.id === id);
    if (info === undefined) throw badInput(`There is no scenario "${id}".`);
    return { ...(await simulator()).load(id, info.path), isRecorded: info.isRecorded === true };
  }

  /** A run that has not ended is cancelled, because the person has gone on to another one. */
  #start(loaded: LoadedScenario, world: World, seed: number): string {
    this.#ending.abort();
    const { signal } = (this.#ending = new AbortController());
    this.#count += 1;
    this.#run = runBegun(`run-${this.#count}`, loaded, world, seed);
    const change = (changes: Outcome) => {
      if (signal.aborted) return;
      this.#run = { ...this.#run!, ...changes };
      this.#lab.changed();
    };
    void this.#play(loaded, world, seed, signal, (progress) => change({ progress })).then(change);
    return this.#run.id;
  }

  /** Never rejects, because a failure is an outcome too. */
  async #play(
    loaded: LoadedScenario,
    world: World,
    seed: number,
    signal: AbortSignal,
    onStep: (step: ScenarioRunState["progress"]) => void,
  ): Promise<Outcome> {
    const key = `${seed} ${loaded.text}`;
    const known = this.#played.get(key);
    if (known !== undefined && this.#lab.recordings.has(known.session!)) return known;
    try {
      const outcome = await (world === "recorded"
        ? this.#replay(loaded, seed)
        : this.#simulate(loaded, seed, signal, onStep));
      if (outcome.status === "over") this.#played.set(key, outcome);
      return outcome;
    } catch (error) {
      return { status: "failed", error: messageOf(error) };
    }
  }

  async #replay(loaded: LoadedScenario, seed: number): Promise<Outcome> {
    const { replayed } = await import("./recorded.ts");
    const { verdict, session } = await replayed(loaded, seed);
    const { id } = this.#lab.recordings.add({ ...session.meta, source: session.source }, session.events);
    return { status: "over", verdict, session: id, steps: stepsIn(session.events) };
  }

  async #simulate(
    { path, text, scenario }: LoadedScenario,
    seed: number,
    signal: AbortSignal,
    onStep: (step: ScenarioRunState["progress"]) => void,
  ): Promise<Outcome> {
    const { recordings, version } = this.#lab;
    const work = (await simulator()).simulation(scenario, { seed, version }, onStep);
    const result = await inSlices(work, signal, () => undefined);
    if (result === null) return { status: "cancelled" };
    const { verdict, traceSha256, record } = result;
    const source = sourceOfRun({ file: path, text, seed }, verdict);
    const name = `${scenario.name}, seed ${seed}, simulated`;
    const { id: session } = recordings.add({ name, source }, withVerdicts(record, verdict));
    return { status: "over", verdict, traceSha256, session, steps: stepsIn(record.events) };
  }
}
