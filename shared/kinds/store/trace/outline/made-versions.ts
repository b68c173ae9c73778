/**
 * The versions that the writes of eventual keys have made: what each had seen, and whether a client was told of it. Lost
 * writes (./replaced-writes.ts) and stale reads (./stale-reads.ts) are judged from these, as the checkers judge them.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { none } from "../../../../lists.ts";
import { keyAsked } from "../../../../trace/keys/requests.ts";
import { keysMax } from "../../../../trace/outline/copies.ts";
import { type Acknowledged, acknowledgedOf, replacedWritesMax } from "../../../../trace/outline/findings.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { Recent } from "../../../../trace/outline/recent.ts";
import { writeIdOf, writeIdOfToken } from "../replicas/executions.ts";

export interface Made {
  readonly dot: string;
  /** What it has replaced, as the entries of a context. */
  readonly context: readonly string[];
  readonly isDelete: boolean;
  /** The same for all attempts of its write. */
  readonly writeId: string | undefined;
  /** The dot that this version had before it was renamed. */
  readonly was?: string;
  readonly acknowledged?: Acknowledged | undefined;
  /** Which watcher has listed it as lost. */
  readonly listedBy?: "copies" | "replaced writes" | undefined;
  /** The number of the key's version before it. */
  readonly earlier: number | undefined;
}

export type Numbered = readonly [number: number, made: Made];

/** A response is about one of the newest versions of its key. */
const searchedMax = 2_000;
/** An overload fails many requests, so fewer are searched for each. */
const waitingMax = 64;

export class MadeVersions implements Watcher {
  /** Is called with the first acknowledgement of each write. */
  onAcknowledged: (dot: string, write: Acknowledged) => void = () => undefined;
  readonly #parts: Parts;
  readonly #versions: Recent<Made>;
  /** By key, the number of its newest version. */
  readonly #newest: Table<string, number>;
  /** By request, the dot that its response will stand for. */
  readonly #dots: Table<string, string>;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#versions = new Recent(parts.journal, replacedWritesMax);
    this.#newest = parts.journal.table();
    this.#dots = parts.journal.table();
  }

  /** The newest first. The last one has `earlier` if older versions are forgotten. */
  *of(key: string): Generator<Numbered> {
    for (let number = this.#newest.get(key), made; (made = this.#versions.get(number)); number = made.earlier)
      yield [number!, made];
  }

  change([number, made]: Numbered, change: Pick<Made, "acknowledged" | "listedBy">): void {
    this.#versions.replace(number, { ...made, ...change });
  }

  /** Whether a client has sent this write again under its token, perhaps much later, and made another version. */
  hasTwin(key: string, { dot, writeId }: Made, isWanted: (twin: Made) => boolean = () => true): boolean {
    if (writeId?.startsWith(writeIdOfToken("")) !== true) return false;
    return (
      this.search(key, (each) => each.writeId === writeId && each.dot !== dot && isWanted(each)) !== undefined
    );
  }

  take(event: RecordedEvent): void {
    const { name, key, request, type, op } = event;
    if (isLab(event, "request-failed")) return this.#abandoned(keyAsked(event) ?? "");
    if (type !== "local" || key === undefined || op === "get") return;
    if (name === "stored") this.#stored(event, key);
    else if (name === "renamed") {
      const { dot = "", was = "" } = detailOf(event, name);
      this.#add(key, { dot, was, context: none, isDelete: false, writeId: undefined });
    } else if (name === "repeated") {
      const { dot } = detailOf(event, name);
      if (dot !== undefined && request !== undefined) this.#dots.set(request, dot);
    } else if (name === "reply") this.#replied(event, key);
  }

  pass(): void {
    this.#dots.deleteIf((_, request) => this.#parts.requests.withId(request) === undefined);
  }

  /** Only the coordinator's event has a context. Under a merging strategy, a version also replaces others without it. */
  #stored(event: RecordedEvent, key: string): void {
    const { dot, context, had = none, dots = none, writeStamp } = detailOf(event, "stored");
    if (dot === undefined || context === undefined) return;
    const asked = this.#parts.requests.of(event)?.asked;
    const merged = (writeStamp === undefined ? had : none).filter(
      (each) => !dots.includes(each) && !context.includes(each),
    );
    if (event.request !== undefined) this.#dots.set(event.request, dot);
    this.#add(key, {
      dot,
      context: merged.length === 0 ? context : [...context, ...merged],
      isDelete: event.op === "delete",
      writeId: asked && writeIdOf(asked),
    });
  }

  #add(key: string, made: Omit<Made, "earlier">): void {
    const earlier = this.#newest.get(key);
    if (earlier !== undefined || this.#newest.all.size < keysMax)
      this.#newest.set(key, this.#versions.add({ ...made, earlier }));
  }

  #replied(reply: RecordedEvent, key: string): void {
    const [dot, request] = [this.#dots.delete(reply.request), this.#parts.requests.of(reply)];
    if (dot === undefined || request?.status !== "ok") return;
    const found = this.search(key, (made) => made.dot === dot);
    if (found === undefined || found[1].acknowledged !== undefined) return;
    if (this.hasTwin(key, found[1], ({ acknowledged }) => acknowledged !== undefined)) return;
    const acknowledged = acknowledgedOf(request.asked, reply);
    this.change(found, { acknowledged });
    this.onAcknowledged(dot, acknowledged);
  }

  /** A response may wait for a slow disk until its client has given up. */
  #abandoned(key: string): void {
    const { requests } = this.#parts;
    const found = this.search(key, ({ acknowledged }) => requests.hasFailed(acknowledged?.asked), waitingMax);
    if (found !== undefined) this.change(found, { acknowledged: undefined });
  }

  search(key: string, isWanted: (made: Made) => boolean, count = searchedMax): Numbered | undefined {
    return this.of(key)
      .take(count)
      .find(([, made]) => isWanted(made));
  }
}
