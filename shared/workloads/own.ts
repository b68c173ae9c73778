/** Makes a workload of a user's definition. From here on, a run treats it like a shipped one. All of it throws Mistake. */
import { isOfFinalClient } from "../checks/evidence/final-reads.ts";
import { recordedOf } from "../checks/own/invariants.ts";
import { type OwnModel, ownModel } from "../checks/own/judge.ts";
import { asJson, calling, isRecord, kindOfValue, Mistake } from "../checks/own/mistake.ts";
import { writtenKeys } from "../checks/evidence/touches.ts";
import type { Access, History } from "../checks/types.ts";
import { canonical } from "../checks/value.ts";
import type { Draw } from "../draw.ts";
import { listed } from "../text/listed.ts";
import { type Answer, Choices, type Drawing } from "./choices.ts";
import type { Operations, WorkloadDefinition } from "./define.ts";
import { definitionIn, rulesIn } from "./shape.ts";
import type { Generator, Invocation, Origin, OwnWorkload } from "./types.ts";

const type = "own";

const accessOf = (operations: Operations): Record<string, Access> =>
  Object.fromEntries(Object.entries(operations).map(([f, { reads }]) => [f, reads ? "read" : "write"]));

/** `exported` may be a whole workload, or only what judges. */
export function ownModelOf(name: string, exported: unknown): OwnModel {
  const rules = rulesIn(exported);
  return ownModel(name, rules, rules.operations && accessOf(rules.operations));
}

export function ownWorkloadOf(name: string, exported: unknown): OwnWorkload {
  const definition = definitionIn(exported);
  const { operations, finalReads, isEventual } = definition;
  // A wrong name shows before any server starts.
  if (typeof finalReads !== "function") finalReadsOf(definition, []);
  let latest: OwnGenerator | undefined;
  return {
    about: `The workload of ${name}.`,
    type,
    functions: Object.keys(operations).filter((f) => operations[f]!.weight !== 0),
    access: accessOf(operations),
    model: ownModelOf(name, definition),
    ...(isEventual === true && { isEventual }),
    generator: ({ draw }) => (latest = new OwnGenerator(operations, draw)),
    finalReads: (history) =>
      finalReadsOf(
        definition,
        history.filter((each) => !isOfFinalClient(each)),
      ),
    retry({ f }, _, history) {
      latest?.avoid(history);
      return operations[f]!.weight === 0 ? [] : [latest?.drawn(f) ?? []].flat();
    },
  };
}

class OwnGenerator implements Generator {
  readonly #operations: Operations;
  readonly #drawing: Drawing;
  readonly #answered: Map<string, Answer[]>;
  #origin: Origin = {};

  constructor(operations: Operations, draw: Draw) {
    const names = Object.keys(operations);
    this.#operations = operations;
    this.#answered = new Map(names.map((f) => [f, []]));
    this.#drawing = {
      random: draw,
      ids: new Map(),
      lastUnique: 0,
      given: new Set(),
      taken: new Set(),
      answered: (f) => {
        if (!this.#answered.has(f))
          throw new TypeError(`there is no operation "${f}": the workload has ${listed(names)}`);
        return this.#answered.get(f)!;
      },
    };
  }

  next(): Invocation {
    let left = Object.entries(this.#operations).filter(([, { weight }]) => weight !== 0);
    const first = left[0]?.[1].input;
    while (left.length > 0) {
      const f = this.#drawing.random.weighted(
        Object.fromEntries(left.map(([name, { weight = 1 }]) => [name, weight])),
      );
      const invocation = this.drawn(f);
      if (invocation !== undefined) return invocation;
      left = left.filter(([name]) => name !== f);
    }
    throw new Mistake(
      "no operation can be drawn: each has the weight 0, or an input that returns nothing",
      first,
    );
  }

  /** A scenario's steps name their own keys, such as invoice-1. A retry that drew the same would pay it twice. */
  avoid(history: History): void {
    for (const { key, input } of history)
      for (const digits of `${key} ${canonical(input)}`.match(/\d+/g) ?? [])
        this.#drawing.taken.add(Number(digits));
  }

  origin(): Origin {
    return this.#origin;
  }

  again(f: string, origin: Origin): Invocation | undefined {
    if (this.#answered.has(f)) return this.drawn(f, origin);
    throw new Mistake(`the load replays "${f}", and there is no such operation: hunt again`, undefined);
  }

  /** Undefined when the operation is not possible now. */
  drawn(f: string, earlier?: Origin): Invocation | undefined {
    const choices = new Choices(this.#drawing, earlier);
    const { draw } = choices;
    const { input, key } = this.#operations[f]!;
    const given: unknown = input ? calling(`the input of ${f}`, input, () => input(draw)) : null;
    if (given === undefined) return undefined;
    const value = asJson(given, `the input of ${f}`, input);
    const name =
      key &&
      keyIn(
        calling(`the key of ${f}`, key, () => key(draw, given)),
        `the key of ${f}`,
        key,
      );
    const invocation: Invocation = {
      type,
      f,
      ...(name !== undefined && { key: name }),
      ...(value !== null && { value }),
    };
    this.#origin = choices.originOf(invocation);
    return invocation;
  }

  readonly completed: NonNullable<Generator["completed"]> = ({ id, f, key, input, output, outcome }) => {
    if (outcome !== "ok") return;
    const answer = { key, input, output };
    this.#answered.get(f)?.push(answer);
    if (id !== undefined) this.#drawing.ids.set(answer, id);
  };
}

function keyIn(key: unknown, name: string, at: unknown): string {
  if ((typeof key === "string" && key !== "") || Number.isFinite(key)) return String(key);
  throw new Mistake(`${name} is ${key === "" ? "empty" : kindOfValue(key)}: return a string or a number`, at);
}

function finalReadsOf({ operations, finalReads: given }: WorkloadDefinition, history: History): Invocation[] {
  const reads: unknown =
    typeof given === "function" ? calling("finalReads", given, () => given(recordedOf(history))) : given;
  if (!Array.isArray(reads))
    throw new Mistake(`finalReads has returned ${kindOfValue(reads)}: return a list of reads`, given);
  const invocations = reads.flatMap((read: unknown): Invocation[] => {
    const { f: named, key = null, input = null } = isRecord(read) ? read : { f: read };
    const f = String(named);
    const operation = Object.hasOwn(operations, f) ? operations[f] : undefined;
    if (operation?.reads !== true) {
      const advice = operation ? 'give it "reads: true" if it changes nothing' : "there is no such operation";
      throw new Mistake(`"${f}" cannot be a final read: ${advice}`, operation?.call ?? given);
    }
    if (operation.input !== undefined && input === null && !isRecord(read))
      throw new Mistake(
        `the final read "${f}" needs an input: write { f: "${f}", input: … }`,
        operation.input,
      );
    const value = asJson(input, "finalReads", given);
    const invocation = { type, f, ...(value !== null && { value }) } as const;
    if (key !== null) return [{ ...invocation, key: keyIn(key, "the key of a final read", given) }];
    if (operation.key === undefined) return [invocation];
    return writtenKeys(history).flatMap((each) => (each === null ? [] : { ...invocation, key: each }));
  });
  // A function of the history names a key once for each of its operations.
  return [
    ...new Map(
      invocations.map((read) => [canonical([read.f, read.key ?? null, read.value ?? null]), read]),
    ).values(),
  ];
}
