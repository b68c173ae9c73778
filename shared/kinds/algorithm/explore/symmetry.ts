/**
 * Symmetry: states that differ only by swapped names of nodes, or of the values of an action, are explored once.
 *
 * A file does not say what is alike. So all names are first taken to be, and every handler's result is checked: on the
 * renamed state and input, the handler must give the renamed result. By induction over the steps, each renamed run is
 * then a run too. A renaming that fails once is refuted, and the exploration begins again without it.
 *
 * A declaration would need the same check, because a wrong one would give a wrong proof. The check of symmetry is
 * strict. Ballots from `all.indexOf(id)`, a comparison of names, or a sorted list of names make nodes different. So
 * does the order of `send(peers, …)`, if a crash between two sends can show it. Rotations of a ring are not used, and
 * at most 120 renamings are.
 */
import type { Json } from "../../../events/event.ts";
import type { Model } from "../search/model.ts";
import { type Input, type Local, type Reaction, writtenLocal } from "../search/reactions.ts";
import { Refuted } from "./refuted.ts";

/** The names that change. */
type Renaming = ReadonlyMap<string, string>;

/** Each renaming costs a hash of each state. This allows five nodes, or four nodes and two values. */
const renamingsMax = 120;

/** Of a longer list of values, too few could be swapped to pay for the checks. */
const namesMax = 20;

const keyOf = (renaming: Renaming): string => JSON.stringify([...renaming].map(String).sort());

const orders = (names: readonly string[]): string[][] =>
  names.length === 0
    ? [[]]
    : names.flatMap((name, at) => orders(names.toSpliced(at, 1)).map((rest) => [name, ...rest]));

/** All that stay within the classes. The first changes nothing. */
function renamingsOf(classes: readonly (readonly string[])[]): Renaming[] {
  let all: [string, string][][] = [[]];
  for (const names of classes) {
    const own = orders(names).map((order) => names.map((name, at): [string, string] => [name, order[at]!]));
    all = all.flatMap((pairs) => own.map((more) => [...pairs, ...more]));
  }
  return all.map((pairs) => new Map(pairs.filter(([from, to]) => from !== to)));
}

const factorial = (count: number): number => (count < 2 ? 1 : count * factorial(count - 1));

/** Replaces whole strings, also the names of fields. */
const renamedJson = (json: string, renaming: Renaming): string =>
  json.replaceAll(/"(?:[^"\\]|\\.)*"/g, (text) => {
    const name = renaming.get(text.slice(1, -1));
    return name === undefined ? text : `"${name}"`;
  });

const renamed = <Value>(value: Value, renaming: Renaming): Value =>
  value === undefined ? value : (JSON.parse(renamedJson(JSON.stringify(value), renaming)) as Value);

/** The nodes, and the values of each action that are plain words. No name is in two lists. */
function candidatesOf({ rules, detail }: Model): string[][] {
  // Each node has its own random numbers, and time lets the first of two nodes go first.
  if (detail.hasTime || detail.seed !== null) return [];
  const taken = new Set<Json>(rules.nodes);
  const isFree = (value: Json): value is string =>
    typeof value === "string" && /^[\w .-]+$/.test(value) && !taken.has(value) && Boolean(taken.add(value));
  const values = rules.actions.map(({ values: all = [] }) =>
    all === "unique" || all.length > namesMax ? [] : all.filter(isFree),
  );
  // An action without a list of values gets "v1" before "v2", so these are not alike.
  const hasUnique = rules.actions.some((action) => action.values === "unique");
  return [rules.nodes, ...values].map((names) =>
    names.filter((name) => !hasUnique || !/^v\d+$/.test(name)).slice(0, namesMax),
  );
}

export class Symmetry {
  /** The classes of names that may be swapped. */
  readonly alike: readonly (readonly string[])[];
  readonly #model: Model;
  readonly #renamings: readonly Renaming[];
  /** True when a crash between two sends shows their order. */
  readonly #showsOrder: boolean;
  /** By id. */
  readonly #locals: (readonly Local[] | undefined)[] = [];
  readonly #inputs: (readonly Input[] | undefined)[] = [];

  /** With `refuted` null, nothing is alike. */
  constructor(model: Model, refuted: readonly string[] | null, showsOrder: boolean) {
    this.#model = model;
    this.#showsOrder = showsOrder;
    this.alike = refuted === null ? [] : this.#classes(new Set(refuted));
    this.#renamings = renamingsOf(this.alike);
  }

  /** The number of renamings, with the one that changes nothing. */
  get size(): number {
    return this.#renamings.length;
  }

  /** The node's state under each renaming. Throws Refuted. */
  ofLocal(local: Local): readonly Local[] {
    return (this.#locals[local.id] ??= this.#renamings.map((renaming) => {
      try {
        return this.#local(local, renaming);
      } catch {
        throw new Refuted([keyOf(renaming)]);
      }
    }));
  }

  ofInput(input: Input): readonly Input[] {
    return (this.#inputs[input.id] ??= this.#renamings.map((renaming) => this.#input(input, renaming)));
  }

  /** The states of all nodes under the renaming with this index. */
  ofLocals(locals: readonly Local[], at: number): Local[] {
    const images = locals.slice();
    for (const local of locals) {
      const image = this.ofLocal(local)[at]!;
      images[image.node] = image;
    }
    return images;
  }

  /** Throws Refuted unless `holds` is true for the index of each renaming. */
  demand(holds: (at: number) => boolean): void {
    const failed = this.#renamings.filter((_, at) => at > 0 && !holds(at));
    if (failed.length > 0) throw new Refuted(failed.map(keyOf));
  }

  /** Throws Refuted. */
  check(local: Local, input: Input, reaction: Reaction): void {
    if (this.size === 1) return;
    const [locals, inputs, nexts] = [this.ofLocal(local), this.ofInput(input), this.ofLocal(reaction.next)];
    this.demand((at) => {
      try {
        const other = this.#model.reactions.of(locals[at]!, inputs[at]!);
        const sends = reaction.sends.map((message) => this.ofInput(message)[at]!);
        return (
          other.next === nexts[at] &&
          other.isMistake === reaction.isMistake &&
          this.#areSame(other.sends, sends, this.#showsOrder)
        );
      } catch {
        // The renamed handler needs time or random numbers, and this one does not.
        return false;
      }
    });
  }

  /** Each name joins the first class that takes it, so every thread finds the same classes. */
  #classes(refuted: ReadonlySet<string>): string[][] {
    let classes: string[][] = [];
    const isPossible = (tried: readonly string[][]) =>
      tried.reduce((size, { length }) => size * factorial(length), 1) <= renamingsMax &&
      renamingsOf(tried).every((renaming) => !refuted.has(keyOf(renaming)));
    for (const names of candidatesOf(this.#model)) {
      const first = classes.length;
      for (const name of names) {
        const joined = (at: number) => classes.with(at, [...classes[at]!, name]);
        const at = classes.findIndex(
          ([other], index) => index >= first && this.#beginAlike(name, other!) && isPossible(joined(index)),
        );
        classes = at === -1 ? [...classes, [name]] : joined(at);
      }
    }
    return classes.filter(({ length }) => length > 1);
  }

  /** Whether swapping two names keeps the first state, and the actions that are offered. */
  #beginAlike(one: string, other: string): boolean {
    const { first, rules } = this.#model;
    const swap = new Map([
      [one, other],
      [other, one],
    ]);
    const isClosed = (texts: ReadonlySet<string>) =>
      [...texts].every((text) => texts.has(renamedJson(text, swap)));
    const offers = ({ nodes, values }: (typeof rules.actions)[number]) =>
      nodes.every((node) => nodes.includes(this.#node(node, swap))) &&
      (typeof values !== "object" || isClosed(new Set(values.map((value) => JSON.stringify(value)))));
    try {
      const messages = first.messages.map((message) => this.#input(message, swap));
      return (
        rules.actions.every(offers) &&
        first.locals.every((local) => first.locals.includes(this.#local(local, swap))) &&
        this.#areSame(first.messages, messages, false)
      );
    } catch {
      // The label fails on the renamed state.
      return false;
    }
  }

  /** The order on each link always counts. */
  #areSame(one: readonly Input[], other: readonly Input[], inOrder: boolean): boolean {
    const [a, b] = [one, other].map((all) =>
      inOrder ? all : all.toSorted((x, y) => x.from - y.from || x.node - y.node),
    ) as [Input[], Input[]];
    return a.length === b.length && a.every((message, at) => message === b[at]);
  }

  #node(node: number, renaming: Renaming): number {
    const nodes: readonly string[] = this.#model.rules.nodes;
    const name = node === -1 ? undefined : renaming.get(nodes[node]!);
    return name === undefined ? node : nodes.indexOf(name);
  }

  #local(local: Local, renaming: Renaming): Local {
    if (renaming.size === 0) return local;
    const written = writtenLocal(local);
    return this.#model.reactions.read({
      ...written,
      node: this.#node(local.node, renaming),
      json: renamedJson(written.json, renaming),
      outputsJson: renamedJson(written.outputsJson, renaming),
      aliases: renamed(written.aliases, renaming),
    });
  }

  #input({ kind, node, name, from, value }: Input, renaming: Renaming): Input {
    const [to, sender] = [this.#node(node, renaming), this.#node(from, renaming)];
    return this.#model.reactions.input(kind, to, name, sender, renamed(value, renaming));
  }
}
