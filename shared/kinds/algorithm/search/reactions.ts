/**
 * The states of single nodes in a search, and what the handlers make of them.
 *
 * Millions of states of a cluster are made of a few thousand states of nodes. So each of these exists once, and each
 * handler runs once for each state and input. Equal things are then the same object.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { createRandom, type Random } from "../../../random.ts";
import type { Json } from "../../../events/event.ts";
import { exactSeedOf } from "../by-hand/hand.ts";
import type { ObservedNode } from "../define.ts";
import { type Collected, Effects } from "../effects.ts";
import {
  checkedSnapshot,
  handlerOf,
  labelOf,
  type Part,
  type Surroundings,
  surroundingsOf,
} from "../handlers.ts";
import { frozenJson, thawed } from "../json.ts";
import { firstSnapshot, type Snapshot } from "../snapshot.ts";
import { type Aliases, aliasesIn, restoreAliases } from "./aliases.ts";
import { opposedProbes, probes, thoroughProbes } from "./probes.ts";
import type { Rules } from "./rules.ts";

/** How much of a run the states must tell apart. A search begins with the least, and a handler shows that more is needed. */
export interface Detail {
  /**
   * Null while `random()` changes only the lengths of timers: a timer then stands for all its lengths. Otherwise the
   * seed of an exact scenario by hand, and each state knows how many numbers its nodes have drawn.
   */
  readonly seed: number | null;
  readonly hasTime: boolean;
}

/** A handler depends on something that the states leave out. The search must begin again. */
export class NeedsDetail extends Error {
  readonly of: "random" | "now";
  /** Such as "on.ASK". */
  readonly handler: string;

  constructor(of: "random" | "now", handler: string) {
    super(`${handler} depends on ${of}().`);
    this.of = of;
    this.handler = handler;
  }
}

/** Something that happens to one node. */
export interface Input {
  readonly id: number;
  readonly kind: "message" | "timer" | "action" | "start" | "kill" | "betray";
  readonly node: number;
  /** Of the message, timer or action. */
  readonly name: string;
  /** The sender of a message, and otherwise -1. */
  readonly from: number;
  /** The body of a message, or the argument of an action. */
  readonly value: Json | undefined;
}

/** A node as the properties see it. */
export interface Seen {
  readonly id: number;
  readonly observed: ObservedNode<object, object>;
  readonly label: string;
  /** `{ state, disk }` as JSON. */
  readonly json: string;
  readonly outputsJson: string;
  readonly aliases: Aliases;
  /** By the id of the input. */
  readonly outcomes: Map<number, Outcome>;
}

export interface Timer {
  readonly name: string;
  readonly longestMs: TimeMs;
  /** The node's timers that are certainly due before it. */
  readonly waitsFor: readonly string[];
}

/** All that decides what a node does next. */
export interface Local {
  readonly id: number;
  readonly node: number;
  readonly seen: Seen;
  /** By name. With time, the state of the cluster knows when each is due. */
  readonly timers: readonly Timer[];
  /** With a seed: the number of its starts, and of its calls of `random()` since the last one. */
  readonly starts: number;
  readonly draws: number;
  /** By the id of the input. */
  readonly reactions: Map<number, Reaction>;
}

/** The state of a node without the ids of one search, so that another thread can read it. */
export interface WrittenLocal
  extends
    Pick<Local, "node" | "timers" | "starts" | "draws">,
    Pick<Seen, "json" | "outputsJson" | "aliases">,
    Pick<Seen["observed"], "up" | "traitor"> {}

export function writtenLocal({ node, seen, timers, starts, draws }: Local): WrittenLocal {
  const { json, outputsJson, aliases, observed } = seen;
  const { up, traitor } = observed;
  return { node, up, traitor, json, outputsJson, aliases, timers, starts, draws };
}

export interface Reaction {
  readonly next: Local;
  readonly sends: readonly Input[];
  readonly timers: Collected["timers"];
  /** Such as "on.ASK". Empty for a kill. */
  readonly handler: string;
  /** True when the handler has thrown. Nothing has changed then. */
  readonly isMistake: boolean;
  /** How often it has called `random()`. */
  readonly draws: number;
}

/** One call of a handler. */
interface Call extends Omit<Collected, "explained"> {
  /** Null when it has thrown. */
  readonly left: Snapshot | null;
  readonly draws: number;
  readonly hasReadClock: boolean;
}

/** What a handler does, whichever timers its node has. */
interface Outcome extends Omit<Reaction, "next"> {
  readonly seen: Seen;
  /** The timers that it sets, for each answer of `random()` that was tried. */
  readonly lengths: readonly Collected["timers"][];
  readonly hasReadClock: boolean;
}

const nothing: Omit<Collected, "explained"> = { sends: [], outputs: [], timers: [] };

export class Reactions {
  /** How often a handler has run. That takes most of a search's time. */
  calls = 0;
  /** The length of all texts by which states and inputs are known. It is a measure of memory. */
  characters = 0;
  /** The first handler that has called `random()`. */
  randomIn: string | null = null;
  #reactions = 0;
  readonly #rules: Rules;
  readonly #detail: Detail;
  readonly #isThorough: boolean;
  readonly #surroundings: readonly Surroundings[];
  readonly #firsts: readonly Snapshot[];
  readonly #inputs = new Map<string, Input>();
  readonly #seen = new Map<string, Seen>();
  readonly #locals = new Map<string, Local>();
  readonly #lengths = new Map<string, Outcome["lengths"]>();
  readonly #streams = new Map<string, { readonly random: Random; readonly drawn: number[] }>();

  constructor(rules: Rules, detail: Detail, isThorough: boolean) {
    const { algorithm, nodes, settings } = rules;
    this.#rules = rules;
    this.#detail = detail;
    this.#isThorough = isThorough;
    this.#surroundings = nodes.map((id) => surroundingsOf(algorithm.definition, id, nodes, settings.options));
    this.#firsts = nodes.map((id) => firstSnapshot(algorithm.definition, id));
  }

  input(kind: Input["kind"], node: number, name = "", from = -1, value?: Json): Input {
    const key = `${kind} ${node} ${from} ${name}\n${value === undefined ? "" : JSON.stringify(value)}`;
    return (
      this.#inputs.get(key) ?? this.#add(this.#inputs, key, (id) => ({ id, kind, node, name, from, value }))
    );
  }

  /** A node before its first start. */
  unstarted(node: number): Local {
    const blank = { id: this.#rules.nodes[node]!, traitor: false, outputs: [] };
    return this.#local(node, this.#down(blank, this.#firsts[node]!), [], 0, 0);
  }

  /** Throws what the file's `label` throws. */
  read({ node, up, traitor, json, outputsJson, aliases, timers, starts, draws }: WrittenLocal): Local {
    const { algorithm, nodes } = this.#rules;
    const id = nodes[node]!;
    const snapshot = frozenJson(JSON.parse(json), "state") as unknown as Snapshot;
    const outputs = frozenJson(JSON.parse(outputsJson), "outputs") as readonly Json[];
    const label = () => (up ? labelOf(algorithm.definition, id, traitor, snapshot) : "");
    const seen = this.#seenOf({ id, up, traitor, ...snapshot, outputs }, json, outputsJson, aliases, label);
    return this.#local(node, seen, timers, starts, draws);
  }

  /** An estimate of the memory that all remembered states, inputs and reactions take. */
  get bytes(): number {
    const items = this.#seen.size + this.#locals.size + this.#inputs.size;
    return 8 * this.characters + 700 * items + 400 * this.calls + 150 * this.#reactions;
  }

  /** `now` is the node's wall clock, if the search has time. Throws NeedsDetail. */
  of(local: Local, input: Input, now: TimeMs = 0): Reaction {
    return local.reactions.get(input.id) ?? this.#react(local, input, now);
  }

  #react(local: Local, input: Input, now: TimeMs): Reaction {
    if (input.kind === "kill") return this.#kill(local, input);
    const { seed, hasTime } = this.#detail;
    const [starts, drawn] = input.kind === "start" ? [local.starts + 1, 0] : [local.starts, local.draws];
    const sources =
      seed === null
        ? this.#isThorough
          ? thoroughProbes
          : probes
        : [() => this.#stream(seed, local.node, starts, drawn)];
    const outcome = local.seen.outcomes.get(input.id) ?? this.#outcome(local, input, sources, now);
    const { seen, sends, timers, handler, isMistake } = outcome;
    const left = local.timers.filter(({ name }) => input.kind !== "timer" || name !== input.name);
    const [keptStarts, draws] = seed === null ? [0, 0] : [starts, drawn + outcome.draws];
    const next = this.#local(
      local.node,
      seen,
      timersAfter(left, outcome.lengths, hasTime),
      keptStarts,
      draws,
    );
    const reaction = { next, sends, timers, handler, isMistake, draws: outcome.draws };
    if (outcome.hasReadClock) return reaction;
    local.reactions.set(input.id, reaction);
    this.#reactions += 1;
    return reaction;
  }

  #outcome(local: Local, input: Input, sources: readonly (() => Random)[], now: TimeMs): Outcome {
    const { seed, hasTime } = this.#detail;
    const { algorithm, nodes } = this.#rules;
    const { name: handler, run } = handlerOf(
      algorithm.definition,
      partOf(input),
      local.seen.observed.traitor,
    );
    const callWith = (source: () => Random) => this.#call(local, input, run, source, now);
    const call = callWith(sources[0]!);
    const { draws, hasReadClock, timers } = call;
    const others = draws > 0 ? sources.slice(1).map(callWith) : [];
    if (others.length > 0)
      others.push(...opposedProbes(Math.max(draws, ...others.map((other) => other.draws))).map(callWith));
    if (draws > 0) this.randomIn ??= handler;
    if (!hasTime && (hasReadClock || others.some((other) => other.hasReadClock)))
      throw new NeedsDetail("now", handler);
    if (others.length > 0 && (hasTime || !differOnlyInLengths(call, others)))
      throw new NeedsDetail("random", handler);
    if (others.length > 0 && this.#isThorough && hasSpareDraw(call, others))
      throw new NeedsDetail("random", handler);
    const seen = this.#running(local.seen, call, input.kind === "betray");
    const outcome: Outcome = {
      seen: seen ?? local.seen,
      sends: call.sends.map(({ to, type, body }) =>
        this.input("message", nodes.indexOf(to as NodeId), type, local.node, body),
      ),
      timers,
      lengths:
        others.length === 0 ? [timers] : this.#shared([timers, ...others.map((other) => other.timers)]),
      handler,
      isMistake: seen === null,
      draws,
      hasReadClock,
    };
    if (!hasReadClock && (seed === null || draws === 0)) local.seen.outcomes.set(input.id, outcome);
    return outcome;
  }

  /** Most calls of a handler set the same timers, and an exploration tries many answers for each. */
  #shared(lengths: Outcome["lengths"]): Outcome["lengths"] {
    const key = JSON.stringify(lengths);
    return this.#lengths.get(key) ?? this.#add(this.#lengths, key, () => lengths);
  }

  #kill(local: Local, input: Input): Reaction {
    const { node, seen, starts } = local;
    const snapshot = { state: this.#firsts[node]!.state, disk: seen.observed.disk } as Snapshot;
    const next = this.#local(node, this.#down(seen.observed, snapshot), [], starts, 0);
    const reaction = { next, sends: [], timers: [], handler: "", isMistake: false, draws: 0 };
    local.reactions.set(input.id, reaction);
    return reaction;
  }

  #call(
    { node: at, seen }: Local,
    { kind, from, value }: Input,
    run: ReturnType<typeof handlerOf>["run"],
    randomOf: () => Random,
    time: TimeMs,
  ): Call {
    const { algorithm, info, nodes, settings } = this.#rules;
    const own = JSON.parse(seen.json) as Snapshot;
    restoreAliases(own, seen.aliases);
    const losesDisk = kind === "start" && settings.disk === false;
    const [state, disk] = [own.state, losesDisk ? thawed(this.#firsts[at]!.disk) : own.disk];
    let source: Random | undefined;
    let [draws, hasReadClock] = [0, false];
    const random = () => ((draws += 1), (source ??= randomOf())());
    const now = () => ((hasReadClock = true), time);
    const { id, all, peers, neighbours, options } = this.#surroundings[at]!;
    const effects = new Effects({ id, all, peers, neighbours, options, state, disk, random, now }, info);
    const given = kind === "message" || kind === "action" ? [thawed(value ?? null)] : [];
    if (kind === "message") given.push(nodes[from]!);
    this.calls += 1;
    try {
      const { sends, outputs, timers } = effects.collect(0, (node) => run(node, ...given));
      return { sends, outputs, timers, left: { state, disk }, draws, hasReadClock };
    } catch {
      // The simulator tells the mistake, when it plays the steps again.
      return { ...nothing, left: null, draws, hasReadClock };
    } finally {
      algorithm.takePrinted?.();
    }
  }

  /** Null when the handler has thrown or left something that is not JSON, or when the label fails. */
  #running(before: Seen, { left, outputs: given }: Call, betrays: boolean): Seen | null {
    if (left === null) return null;
    const { algorithm, info } = this.#rules;
    const { id, outputs: earlier } = before.observed;
    const traitor = betrays || before.observed.traitor;
    const outputs = given.length === 0 ? earlier : Object.freeze([...earlier, ...given]);
    try {
      const { state, disk, stateJson, diskJson } = checkedSnapshot(left, info);
      return this.#seenOf(
        { id, up: true, traitor, state, disk, outputs },
        `{"state":${stateJson},"disk":${diskJson}}`,
        given.length === 0 ? before.outputsJson : JSON.stringify(outputs),
        aliasesIn(left),
        () => labelOf(algorithm.definition, id, traitor, { state, disk }),
      );
    } catch {
      return null;
    }
  }

  #down({ id, traitor, outputs }: Omit<Seen["observed"], "up" | keyof Snapshot>, snapshot: Snapshot): Seen {
    const observed = { id, up: false, traitor, ...snapshot, outputs: Object.freeze(outputs) };
    return this.#seenOf(observed, JSON.stringify(snapshot), JSON.stringify(outputs), [], () => "");
  }

  #seenOf(
    observed: Seen["observed"],
    json: string,
    outputsJson: string,
    aliases: Aliases,
    label: () => string,
  ): Seen {
    const { id: name, up, traitor } = observed;
    const key = `${name} ${up} ${traitor} ${json}${outputsJson}${aliases.length > 0 ? JSON.stringify(aliases) : ""}`;
    return (
      this.#seen.get(key) ??
      this.#add(this.#seen, key, (id) => ({
        id,
        observed: Object.freeze(observed),
        label: label(),
        json,
        outputsJson,
        aliases,
        outcomes: new Map(),
      }))
    );
  }

  #local(node: number, seen: Seen, timers: readonly Timer[], starts: number, draws: number): Local {
    let key = `${seen.id} ${starts} ${draws}`;
    for (const { name, longestMs, waitsFor } of timers)
      key += `\n${name}\t${longestMs}\t${waitsFor.join("\t")}`;
    return (
      this.#locals.get(key) ??
      this.#add(this.#locals, key, (id) => ({ id, node, seen, timers, starts, draws, reactions: new Map() }))
    );
  }

  #add<Item>(known: Map<string, Item>, key: string, make: (id: number) => Item): Item {
    const item = make(known.size);
    known.set(key, item);
    this.characters += key.length;
    return item;
  }

  /** The numbers that a node draws in one life, from the position `at` on. */
  #stream(seed: number, node: number, starts: number, at: number): Random {
    const key = `${node} ${starts}`;
    if (!this.#streams.has(key))
      this.#streams.set(key, {
        random: createRandom(exactSeedOf(seed, this.#rules.nodes[node]!, starts)),
        drawn: [],
      });
    const { random, drawn } = this.#streams.get(key)!;
    return () => {
      while (drawn.length <= at) drawn.push(random());
      return drawn[at++]!;
    };
  }
}

function partOf({ kind, name }: Input): Part {
  if (kind === "start") return ["start"];
  if (kind === "betray") return ["traitor"];
  return [kind === "message" ? "on" : kind === "timer" ? "timers" : "actions", name];
}

function differOnlyInLengths(call: Call, others: readonly Call[]): boolean {
  const rest = ({ left, sends, outputs, timers }: Call) =>
    JSON.stringify([left, sends, outputs, timers.map(([name, ms]) => (ms === null ? [name] : name))]);
  try {
    const own = rest(call);
    return others.every((other) => rest(other) === own);
  } catch {
    // A state that contains itself.
    return false;
  }
}

/** True when a number was drawn that no timer's length accounts for. It may decide a branch that no probe has taken. */
function hasSpareDraw({ timers, draws }: Call, others: readonly Call[]): boolean {
  const varying = timers.filter(([, ms], at) => others.some((other) => other.timers[at]![1] !== ms));
  return Math.max(draws, ...others.map((other) => other.draws)) > varying.length;
}

/** The rule of Step by hand: a timer does not overtake one that was set no later and for no longer a time. */
function timersAfter(
  before: readonly Timer[],
  tried: Outcome["lengths"],
  hasTime: boolean,
): readonly Timer[] {
  const lengths = tried.map((timers) => new Map(timers));
  const touched = lengths[0]!;
  const kept = before.filter(({ name }) => !touched.has(name));
  const isKept = (name: string) => kept.some((timer) => timer.name === name);
  const set = [...touched].flatMap(([name, ms]) => (ms === null ? [] : name));
  const timerOf = (name: string): Timer => {
    if (hasTime) return { name, longestMs: 0, waitsFor: [] };
    const own = lengths.map((each) => each.get(name)!);
    const earlier = kept.filter(({ longestMs }) => longestMs <= Math.min(...own)).map((timer) => timer.name);
    const shorter = set.filter((other) => lengths.every((each, probe) => each.get(other)! < own[probe]!));
    return { name, longestMs: Math.max(...own), waitsFor: [...earlier, ...shorter].sort() };
  };
  return [
    ...kept.map((timer) => ({ ...timer, waitsFor: timer.waitsFor.filter(isKept) })),
    ...set.map(timerOf),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
}
