/** What the nodes own and hold at each moment, replayed from plain events. Of the product it uses only the nodes' ring. */
import type { Key, NodeId } from "../../../../shared/ids.ts";
import { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";

/** Each event has some of these. */
type Fields = Record<"node" | "about" | "kind" | "phase" | "dot" | "target" | "role" | "request", string> &
  Record<"epoch" | "index" | "commit" | "term" | "base" | "last", number> &
  Record<"dots" | "keys", string[]> & {
    isOnRing: boolean;
    value?: string;
    context?: string[];
    held: string[][];
    entries: { request?: string }[];
  };

/** Named values that change with time. */
class Past<Value> {
  readonly #changes = new Map<string, { at: number; value: Value }[]>();

  set(name: string, at: number, value: Value): void {
    this.#changes.set(name, [...(this.#changes.get(name) ?? []), { at, value }]);
  }

  get(name: string, at = Infinity): Value | undefined {
    return this.#changes.get(name)?.findLast((change) => change.at <= at)?.value;
  }

  clear(prefix: string, at: number, value: Value): void {
    for (const name of this.#changes.keys()) if (name.startsWith(prefix)) this.set(name, at, value);
  }
}

const counterOf = (dot: string) => Number(dot.split(":")[1]);
const covers = (context: readonly string[], dot: string) =>
  context.some((seen) => seen.split(":")[0] === dot.split(":")[0] && counterOf(seen) >= counterOf(dot));

export const ringOf = (nodes: readonly string[]): Ring => Ring.of(nodes as NodeId[], 150);
export const ownersAmong = (nodes: readonly string[], key: string): readonly string[] =>
  ringOf(nodes).owners(key as Key, 3);

export class Truth {
  readonly #nodes = new Set<string>();
  readonly #firstStored = new Map<string, number>();
  readonly #places = new Past<{ isOnRing: boolean; epoch: number }>();
  readonly #isDown = new Past<boolean>();
  readonly #copies = new Past<readonly string[]>();
  readonly #carriers = new Past<string>();
  readonly #hints = new Past<readonly string[]>();
  readonly #versions = new Map<string, { value: string; context: readonly string[] }>();
  readonly #requests = new Map<string | undefined, Fields>();
  readonly #sent = new Map<string | undefined, RecordedEvent>();
  readonly #received = new Map<string, RecordedEvent>();
  /** The reads that a replica has answered, each as its coordinator and request. */
  readonly #answeredReads = new Set<string>();
  readonly #commits = new Past<number>();
  readonly #ledTerms = new Past<number>();
  /** The request of each entry, by index. */
  readonly #logs = new Past<readonly (string | undefined)[]>();
  readonly #applied: { key: string; value: string; request: string; index: number; at: number }[] = [];

  constructor(events: readonly RecordedEvent[]) {
    for (const event of events) {
      const fields = event.detail as unknown as Fields;
      if (event.type === "send") this.#sent.set(event.message, event);
      else if (event.type === "receive") this.#takeReceive(event);
      else if (event.type !== "local") continue;
      else if (event.op === "lab") this.#takeLab(event, fields);
      else if (event.op === "consensus") this.#takeRaft(event, fields);
      else this.#take(event, fields);
    }
  }

  nodes(at: number): string[] {
    return [...this.#nodes].filter((node) => (this.#places.get(node, at)?.epoch ?? Infinity) < Infinity);
  }

  /** The eventual keys that have been stored. */
  keys(at: number): readonly string[] {
    return [...this.#firstStored].flatMap(([key, since]) => (since <= at ? key : []));
  }

  ring(at: number): string[] {
    return [...this.#nodes].filter((node) => this.#places.get(node, at)?.isOnRing);
  }

  dots(node: string, key: string, at: number): readonly string[] {
    return this.#copies.get(`${node} ${key}`, at) ?? [];
  }

  /** The name of the message that changed this copy last. */
  carrier(node: string, key: string, at: number): string | undefined {
    return this.#carriers.get(`${node} ${key}`, at);
  }

  values(key: string, dots: readonly string[]): string[] {
    return [...new Set(dots)].map((dot) => this.#versions.get(`${key} ${dot}`)?.value ?? "a value");
  }

  hints(node: string, key: string, at: number): { target: string; dots: readonly string[] }[] {
    return [...this.#nodes]
      .map((target) => ({ target, dots: this.#hints.get(`${node} ${target} ${key}`, at) ?? [] }))
      .filter(({ dots }) => dots.length > 0);
  }

  strongValues(node: string, key: string, at: number): string[] {
    const commit = this.#commits.get(node, at) ?? 0;
    const applied = this.#applied.findLast((each) => each.key === key && each.index <= commit);
    return applied === undefined ? [] : [applied.value];
  }

  newestStrongWrite(key: string, at: number): string | undefined {
    return this.#applied.findLast((each) => each.key === key && each.at <= at)?.request;
  }

  entriesOf(node: string, request: string, at: number): number[] {
    return (this.#logs.get(node, at) ?? []).flatMap((each, index) => (each === request ? index : []));
  }

  leader(at: number): string | null {
    const termOf = (node: string) => this.#ledTerms.get(node, at) ?? 0;
    const [newest = ""] = [...this.#nodes].sort((a, b) => termOf(b) - termOf(a));
    return termOf(newest) > 0 && this.#isDown.get(newest, at) === false ? newest : null;
  }

  #takeLab({ name, at }: RecordedEvent, fields: Fields | undefined): void {
    const node = fields?.node ?? "";
    if (name === "node-added") {
      this.#nodes.add(node);
      this.#places.set(node, at, { isOnRing: false, epoch: 0 });
    }
    if (["kill", "exited", "node-started"].includes(name))
      this.#isDown.set(node, at, name !== "node-started");
    if (name === "node-removed") this.#places.set(node, at, { isOnRing: false, epoch: Infinity });
    if (name !== "wipe" && name !== "node-removed") return;
    for (const past of [this.#copies, this.#hints]) past.clear(`${node} `, at, []);
    for (const past of [this.#commits, this.#ledTerms]) past.set(node, at, 0);
    this.#logs.set(node, at, []);
  }

  #takeRaft({ name, node, at }: RecordedEvent, fields: Fields): void {
    const { index, request } = fields;
    const log = this.#logs.get(node) ?? [];
    if (name === "raft-role") this.#ledTerms.set(node, at, fields.role === "leader" ? fields.term : 0);
    else if (name === "raft-commit") this.#commits.set(node, at, index);
    else if (name === "raft-log") {
      this.#commits.set(node, at, fields.commit);
      this.#logs.set(node, at, log.slice(0, fields.last + 1).fill(undefined, 0, fields.base + 1));
    } else if (name === "raft-append") {
      const kept = Array.from({ length: index }, (_, place) => log[place]);
      this.#logs.set(node, at, [...kept, ...fields.entries.map((entry) => entry.request)]);
    } else if (name === "raft-apply" && !this.#applied.some((each) => each.index === index))
      for (const key of fields.keys)
        this.#applied.push({
          key,
          value: this.#requests.get(request)!.value ?? "deleted",
          request,
          index,
          at,
        });
  }

  #take(event: RecordedEvent, fields: Fields): void {
    const { name, node, at, key = "" } = event;
    if (name === "request") this.#requests.set(event.request, fields);
    else if (name === "move") this.#takeMove(at, fields);
    else if (name === "stored" || name === "overtaken") this.#takeStored(event, key, fields);
    else if (name === "handover") for (const each of fields.keys) this.#takeHandover(event, each);
    else if (name === "reaped" || name === "cleaned-up")
      for (const each of fields.keys) this.#hold(event, each, []);
    else if (name === "hint-kept") this.#hints.set(`${node} ${fields.target} ${key}`, at, fields.dots);
    else if (name.startsWith("hints-"))
      for (const each of fields.keys) this.#hints.set(`${node} ${fields.target} ${each}`, at, []);
    else if (name === "recovered" || (name === "start" && event.detail?.["keys"] === 0)) {
      this.#copies.clear(`${node} `, at, []);
      for (const [each, ...dots] of name === "start" ? [] : fields.held)
        this.#copies.set(`${node} ${each}`, at, dots.toSorted());
    }
  }

  #takeMove(at: number, { about, kind, phase, epoch, isOnRing: isSaidOnRing }: Fields): void {
    if (epoch < this.#places.get(about)!.epoch) return;
    const hasSwitched = phase === "switching" || phase === "done";
    // A leave is given up when the node stays, but also when it has begun to join anew.
    const isOnRing =
      phase === "given up" ? isSaidOnRing : kind === "rebuild" || hasSwitched === (kind === "join");
    this.#places.set(about, at, { isOnRing, epoch });
  }

  #takeStored(event: RecordedEvent, key: string, { dot, dots }: Fields): void {
    this.#firstStored.set(key, Math.min(event.at, this.#firstStored.get(key) ?? Infinity));
    if (event.name === "stored" && !this.#versions.has(`${key} ${dot}`)) {
      const { value = "a value", context = [] } = this.#requests.get(event.request) ?? {};
      this.#versions.set(`${key} ${dot}`, {
        value: event.op === "delete" ? "deleted" : value,
        context: [dot, ...context, ...this.#contextOf(key, this.dots(event.node, key, event.at))],
      });
    }
    this.#hold(event, key, dots);
  }

  /** A version survives a merge unless the other side has seen it and dropped it. */
  #takeHandover(event: RecordedEvent, key: string): void {
    const send = this.#sent.get(this.#received.get(event.node)!.message)!;
    const sides = [send, event].map(({ node, at }) => this.dots(node, key, at));
    const survives = (dot: string) =>
      sides.every((side) => side.includes(dot) || !covers(this.#contextOf(key, side), dot));
    this.#hold(event, key, [...new Set(sides.flat())].filter(survives));
  }

  #contextOf(key: string, dots: readonly string[]): string[] {
    return [...new Set(dots.flatMap((dot) => this.#versions.get(`${key} ${dot}`)?.context ?? dot))];
  }

  #takeReceive(event: RecordedEvent): void {
    this.#received.set(event.node, event);
    if (event.name === "READ_REPLY") this.#answeredReads.add(`${event.node} ${event.request}`);
  }

  #hold({ node, at, request }: RecordedEvent, key: string, dots: readonly string[]): void {
    this.#copies.set(`${node} ${key}`, at, dots.toSorted());
    // A coordinator that misses an answer repairs itself only at the timeout, after other messages.
    const isOwnRead = this.#answeredReads.has(`${node} ${request}`);
    this.#carriers.set(
      `${node} ${key}`,
      at,
      isOwnRead ? "READ_REPLY" : (this.#received.get(node)?.name ?? ""),
    );
  }
}
