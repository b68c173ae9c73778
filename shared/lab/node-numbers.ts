/** The names that a lab, real or simulated, gives to new nodes: node-1, node-2, and so on. No number is used twice. */
import { asNodeId, type NodeId } from "../ids.ts";

export const nodeName = (number: number): NodeId => asNodeId(`node-${number}`);

export class NodeNumbers {
  #last: number;

  constructor(last = 0) {
    this.#last = last;
  }

  /** The highest number that was used. */
  get last(): number {
    return this.#last;
  }

  get next(): NodeId {
    return nodeName(this.#last + 1);
  }

  take(): NodeId {
    return nodeName((this.#last += 1));
  }

  /** Counts the numbers of nodes that were named elsewhere as used. */
  skip(names: Iterable<string>): this {
    for (const name of names)
      this.#last = Math.max(this.#last, Number(/^node-(\d{1,9})$/.exec(name)?.[1] ?? 0));
    return this;
  }
}
