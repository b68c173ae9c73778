/**
 * Remembers how far the clock of each node has counted, according to the recording.
 *
 * A client describes what it has read by a counter for each node. A counter that no node has reached yet comes from
 * another cluster. It would make future writes count as already read, and they would disappear without a sibling. A
 * single node cannot detect this, because others may be ahead of what it has heard. The lab hears all nodes.
 */
import { parseDot } from "../clock/dotted.ts";
import { badInput } from "../contract/errors.ts";
import type { RecordedEvent } from "../events/event.ts";
import { detailOf } from "../events/typed.ts";

export class ContextCheck {
  readonly #highest = new Map<string, number>();

  observe(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      const { node, name, clock } = event;
      // A node that has lost its clock writes under a new name, which only its dots have.
      for (const dot of (detailOf(event, "stored").dots ?? []).map(parseDot))
        this.#reached(dot.node, dot.counter);
      if (clock === null) continue;
      // A node that starts may know stamps of others that are older than the recording.
      if (name === "start") for (const [of, counter] of Object.entries(clock)) this.#reached(of, counter);
      else this.#reached(node, clock[node] ?? 0);
    }
  }

  /** Describes the first entry that no node has reached; null when there is none. */
  aheadIn(context: Readonly<Record<string, number>>): string | null {
    for (const [node, counter] of Object.entries(context)) {
      const highest = this.#highest.get(node);
      if (highest === undefined) return `there is no ${node}`;
      if (counter > highest) return `${node} has reached ${highest}, not ${counter}`;
    }
    return null;
  }

  /** Throws LabError when the context has an entry that no node has reached. */
  expectReached(context: Readonly<Record<string, number>>): void {
    const ahead = this.aheadIn(context);
    if (ahead === null) return;
    throw badInput(
      `This context is of another cluster (${ahead}): read the key and send back the context you get.`,
    );
  }

  #reached(node: string, counter: number): void {
    if (counter > (this.#highest.get(node) ?? 0)) this.#highest.set(node, counter);
  }
}
