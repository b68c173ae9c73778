/**
 * The order in which members are probed: round robin over a shuffled list.
 *
 * With a random choice each time, some member might not be probed for an unlimited time; with a fixed order, all nodes
 * might probe the same member at once. A shuffled round gives each member one turn per round, so a failure is certainly
 * noticed within 2n − 1 intervals. New members are inserted at a random place; otherwise every node would probe them
 * last.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM", §4.3.
 */
import type { NodeId } from "../../../ids.ts";
import { shuffle } from "./random.ts";
import type { Random } from "../../../random.ts";

export class ProbeOrder {
  readonly #random: Random;
  readonly #nodes: NodeId[] = [];
  #turn = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  next(): NodeId | undefined {
    if (this.#turn >= this.#nodes.length) {
      shuffle(this.#nodes, this.#random);
      this.#turn = 0;
    }
    return this.#nodes[this.#turn++];
  }

  add(node: NodeId): void {
    const place = Math.floor(this.#random() * (this.#nodes.length + 1));
    this.#nodes.splice(place, 0, node);
    if (place < this.#turn) this.#turn += 1;
  }

  remove(node: NodeId): void {
    const place = this.#nodes.indexOf(node);
    if (place < 0) return;
    this.#nodes.splice(place, 1);
    if (place < this.#turn) this.#turn -= 1;
  }

  /** Gives `node` the next turn. The others keep theirs. */
  promote(node: NodeId): void {
    if (!this.#nodes.includes(node)) return;
    this.remove(node);
    this.#nodes.splice(this.#turn, 0, node);
  }
}
