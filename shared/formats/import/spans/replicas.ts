/**
 * Finds where the order in a lane is a guess, because the lane may hold several replicas of a service.
 *
 * A visit is the work that one call or message causes in one process. Within a visit the order is certain. From one
 * visit to another it is certain only if both are known to be in the same process.
 */
import { staysInProcess } from "./lanes.ts";
import { isReceiving, type SpanNode } from "./tree.ts";

export class Visits {
  /** The first span of the visit of each span. */
  readonly #entries = new Map<SpanNode, SpanNode>();
  readonly #sure = new Set<SpanNode>();

  /** Parents must come before their children. `crowded` are the lanes that are known to hold several processes. */
  constructor(nodes: readonly SpanNode[], crowded: ReadonlySet<string>) {
    const isSure = ({ identity, lane }: SpanNode) => identity.isSure && !crowded.has(lane);
    const doubtful = new Set(nodes.filter((node) => !isSure(node)).map(({ lane }) => lane));
    const roots = new Map<string, SpanNode>();
    for (const node of nodes.filter(({ lane }) => doubtful.has(lane))) {
      let entry =
        staysInProcess(node) && node.parent.lane === node.lane && !node.isParentGuessed
          ? this.#entries.get(node.parent)!
          : node;
      if (node.parent === null && !isReceiving(node) && !crowded.has(node.lane)) {
        const key = `${node.span.trace} ${node.span.parent} ${node.lane}`;
        entry = roots.get(key) ?? node;
        roots.set(key, entry);
      }
      this.#entries.set(node, entry);
      if (isSure(node)) this.#sure.add(entry);
    }
  }

  /** Whether two spans of one lane are known to be in one process. */
  shareProcess(a: SpanNode, b: SpanNode): boolean {
    const [first, second] = [this.#entries.get(a), this.#entries.get(b)];
    return first === second || (this.#sure.has(first!) && this.#sure.has(second!));
  }
}
