/** Counts the misbehaviours of a cluster's processes. The first of each kind is recorded, and so is every fatal one. */
import type { NodeId, RequestId } from "../../../shared/ids.ts";
import type { Mutable } from "../../../shared/mutable.ts";
import type { Misbehaviour } from "../../../shared/trace/misbehaviour.ts";
import { escapeLine } from "../../../shared/text/escape.ts";

interface Trace {
  local(
    node: NodeId,
    name: "misbehaved",
    detail: { kind: string; text: string; isFatal?: true },
    op?: "internal",
    request?: RequestId,
  ): void;
}

/** When all nodes crash together, one notice is enough. */
const noticeAgainMs = 5_000;

export class Misbehaviours {
  readonly #trace: Trace;
  readonly #notify: (sentence: string) => void;
  readonly #kinds = new Map<string, Mutable<Misbehaviour>>();
  readonly #noticedAt = new Map<string, number>();

  constructor(trace: Trace, notify: (sentence: string) => void) {
    this.#trace = trace;
    this.#notify = notify;
  }

  get all(): Misbehaviour[] {
    return Array.from(this.#kinds.values(), (each) => ({ ...each }));
  }

  /** `sentence` is called only for the first case, because a flood may have millions. */
  warn(node: NodeId, kind: string, sentence: () => string, request?: RequestId): void {
    const known = this.#kinds.get(kind);
    if (known !== undefined) return void (known.count += 1);
    const text = escapeLine(sentence());
    this.#kinds.set(kind, { kind, node, text, isFatal: false, count: 1 });
    this.#trace.local(node, "misbehaved", { kind, text }, "internal", request);
    this.#notify(text);
  }

  /** `fields` are added to the event. */
  fail(node: NodeId, kind: string, text: string, fields: object = {}): void {
    const known = this.#kinds.get(kind);
    if (known === undefined) this.#kinds.set(kind, { kind, node, text, isFatal: true, count: 1 });
    else known.count += 1;
    this.#trace.local(node, "misbehaved", { ...fields, kind, text, isFatal: true });
    if (performance.now() - (this.#noticedAt.get(kind) ?? -Infinity) < noticeAgainMs) return;
    this.#noticedAt.set(kind, performance.now());
    this.#notify(text);
  }
}
