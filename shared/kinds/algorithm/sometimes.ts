/** Judges the properties under `sometimes`. They belong to a whole hunt, so no verdict of a run depends on them. */
import type { ObservedNode } from "./define.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { timeOrder } from "../../trace/event-log.ts";
import { mistakeIn } from "./mistake.ts";
import { answerOf, PropertyCheck } from "./properties.ts";
import type { LoadedAlgorithm } from "./types.ts";

/** Watches the states of one seed. */
export class SometimesCheck {
  readonly #algorithm: LoadedAlgorithm;
  #open: readonly string[];

  constructor(algorithm: LoadedAlgorithm) {
    this.#algorithm = algorithm;
    this.#open = Object.keys(algorithm.definition.sometimes ?? {});
  }

  /** The names of those that have not been true yet. */
  get open(): readonly string[] {
    return this.#open;
  }

  /** Throws CodeError when a property throws, or answers neither true nor false. */
  see(nodes: readonly ObservedNode<object, object>[]): void {
    this.#open = this.#open.filter((name) => !this.#isTrue(name, nodes));
  }

  #isTrue(name: string, nodes: readonly ObservedNode<object, object>[]): boolean {
    const algorithm = this.#algorithm;
    try {
      return answerOf(algorithm.definition.sometimes![name]!, nodes);
    } catch (error) {
      throw mistakeIn(algorithm, error, `sometimes.${name}`);
    }
  }
}

/** Whether each was true in a run. Throws CodeError. */
export function sometimesIn(
  algorithm: LoadedAlgorithm,
  { nodes, events }: { readonly nodes: readonly string[]; readonly events: readonly RecordedEvent[] },
): { readonly name: string; readonly wasTrue: boolean }[] {
  const sometimes = new SometimesCheck(algorithm);
  const names = sometimes.open;
  if (names.length === 0) return [];
  const check = new PropertyCheck(algorithm, nodes);
  for (const event of events.toSorted(timeOrder)) if (check.advance(event)) sometimes.see(check.nodes);
  return names.map((name) => ({ name, wasTrue: !sometimes.open.includes(name) }));
}
