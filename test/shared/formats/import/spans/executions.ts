/** Makes up what really happened in a system of services, and the spans that its processes would write about it. */
import type { Span } from "../../../../../shared/formats/import/spans/span.ts";
import { createRandom } from "../../../../../shared/random.ts";
import type { Detail } from "../../../../../shared/events/event.ts";
import { span } from "./spans.ts";

interface Process {
  readonly resource: Detail;
  readonly skewMs: number;
}

interface Point {
  readonly name: string;
  readonly process: Process;
  readonly at: number;
  readonly causes: Point[];
}

export interface Conditions {
  readonly areClocksWrong?: boolean;
  /** Resources do not name their hosts. */
  readonly areReplicasAlike?: boolean;
  readonly areIdsShared?: boolean;
  /** Starts are cut to whole milliseconds and lengths are exact, as in the JavaScript SDK. */
  readonly areStartsRounded?: boolean;
  /** Messages and steps take less than a millisecond, as on one machine. */
  readonly isQuick?: boolean;
  /** Some spans are not in the file, and some have no end. */
  readonly areSpansLost?: boolean;
}

interface Open {
  readonly name: string;
  readonly id: string;
  readonly trace: string;
  readonly start: Point;
}

export class Execution {
  readonly spans: Span[] = [];
  /** For each call that reached exactly one server, whether its answer arrived. */
  readonly answered = new Map<string, boolean>();
  /** Ends of a child and of its parent that rounded times cannot tell apart. The import takes the child's to be first. */
  readonly nested = new Set<string>();
  readonly #points: Point[] = [];
  /** A call whose other servers are lost cannot be told from a call to one server, so these spans are never lost. */
  readonly #rivals = new Set<string>();
  readonly #random: () => number;
  readonly #conditions: Conditions;
  readonly #services: Process[][];

  constructor(seed: number, conditions: Conditions) {
    const random = createRandom(seed);
    [this.#random, this.#conditions] = [() => random(), conditions];
    this.#services = ["web", "cart", "store"].map((service) =>
      Array.from({ length: 1 + Math.floor(this.#upTo(3)) }, (_, replica) => ({
        resource: {
          "service.name": service,
          ...(!conditions.areReplicasAlike && { "host.name": `h${replica}` }),
        },
        skewMs: conditions.areClocksWrong
          ? Math.round((this.#upTo(2) - 1) * this.#pick([0, 5, 50, 5_000]))
          : 0,
      })),
    );
    for (let trace = 0; trace < 4; trace++) {
      const root = this.#open(this.#pick(this.#services[0]!), this.#upTo(200), `trace${trace}`);
      this.#close(root, this.#work(root, 0), { kind: "server" });
    }
    if (conditions.areSpansLost) this.spans = this.spans.flatMap((each) => this.#damage(each));
    if (conditions.areStartsRounded) this.#findNested();
  }

  #damage(written: Span): Span[] {
    const fate = this.#rivals.has(written.name) ? 1 : this.#upTo(1);
    return fate < 0.15 ? [] : [fate < 0.25 ? { ...written, end: Number.NaN } : written];
  }

  #findNested(): void {
    const ends = new Map(this.#points.map(({ name, at }) => [name, at]));
    for (const { name, parent } of this.spans)
      if (Math.abs(ends.get(`end of ${name}`)! - ends.get(`end of ${parent}`)!) < 2)
        this.nested.add(`end of ${name},end of ${parent}`);
  }

  /** For the start and the end of each span, the names of all that happened before it. */
  pasts(): Map<string, Set<string>> {
    const pasts = new Map<string, Set<string>>();
    const latest = new Map<Process, Point>();
    for (const point of this.#points.sort((a, b) => a.at - b.at)) {
      const causes = [...point.causes, latest.get(point.process) ?? []].flat();
      pasts.set(point.name, new Set(causes.flatMap(({ name }) => [name, ...pasts.get(name)!])));
      latest.set(point.process, point);
    }
    return pasts;
  }

  /** Returns the time at which the work of a span is done. */
  #work(parent: Open, depth: number): number {
    let [at, done] = [parent.start.at + this.#pause(), 0];
    for (let count = depth > 2 ? 0 : Math.floor(this.#upTo(3.5)); count > 0; count--) {
      const kind = this.#pick(["call", "call", "call", "queue", "local"]);
      const child = this.#open(parent.start.process, at, parent.trace);
      const end =
        kind === "call"
          ? this.#call(child, parent, depth + 1)
          : kind === "queue"
            ? this.#publish(child, parent, depth + 1)
            : this.#close(child, at + this.#pause(), { parent: parent.id }).at;
      // The next child runs at the same time as this one, or after it. Some children are never waited for.
      if (this.#upTo(1) < 0.9) done = Math.max(done, end);
      at = (this.#upTo(1) < 0.3 ? at : end) + this.#pause();
    }
    return Math.max(at, done) + this.#pause();
  }

  #call(call: Open, parent: Open, depth: number): number {
    const fate = this.#pick(["ok", "ok", "ok", "error", "late", "timeout", "retry", "hedge"]);
    const serve = (sent: number, status: number, isLate = false) => {
      const server = this.#open(
        this.#pick(this.#services[Math.min(depth, 2)]!),
        sent + this.#pause(),
        call.trace,
        [call.start],
      );
      if (fate === "retry" || fate === "hedge") this.#rivals.add(server.name);
      const ids = this.#conditions.areIdsShared
        ? { id: call.id, parent: parent.id, shared: true }
        : { id: server.id, parent: call.id };
      const done = this.#work({ ...server, id: ids.id }, depth);
      const reply = isLate ? this.#point(`reply of ${server.name}`, server.start.process, done) : undefined;
      // A span that closes while its answer is still on the way cannot be told from one that closed in time.
      const closed = isLate ? 2 * done - sent + 10 : done;
      const end = this.#close(server, closed, { kind: "server", ...ids, ...statusOf(status) });
      return reply ?? end;
    };
    const status = fate === "error" ? 500 : 200;
    const replies = [serve(call.start.at, fate === "retry" ? 503 : status, fate === "late")];
    if (fate === "retry") replies.push(serve(replies[0]!.at + this.#pause(), 200));
    if (fate === "hedge") replies.push(serve(call.start.at + this.#pause(), 200));
    if (replies.length === 1) this.answered.set(call.name, fate !== "timeout");
    const own = { kind: "client", parent: parent.id } as const;
    if (fate === "timeout")
      return this.#close(call, call.start.at + this.#upTo(30) + 1, { ...own, error: "timed out" }).at;
    const heard = fate === "hedge" ? [replies.reduce((a, b) => (b.at < a.at ? b : a))] : replies;
    return this.#close(call, heard.at(-1)!.at + this.#pause(), { ...own, ...statusOf(status) }, heard).at;
  }

  #publish(send: Open, parent: Open, depth: number): number {
    const [process, arrival] = [this.#pick(this.#services[2]!), send.start.at + this.#pause() * 10];
    const isLinked = this.#upTo(1) < 0.5;
    const trace = isLinked ? `trace of ${send.name}` : send.trace;
    const own = { kind: "consumer", ...(isLinked ? { links: [send] } : { parent: send.id }) } as const;
    if (this.#upTo(1) < 0.3) {
      const poll = this.#open(process, arrival - this.#pause() * 10, trace);
      const attributes = { "messaging.operation.type": "receive" };
      this.#close(poll, arrival, { ...own, attributes }, [send.start]);
    } else {
      const job = this.#open(process, arrival, trace, [send.start]);
      this.#close(job, this.#work(job, depth + 1), own);
    }
    return this.#close(send, send.start.at + this.#pause(), { kind: "producer", parent: parent.id }).at;
  }

  #open(process: Process, at: number, trace: string, causes: Point[] = []): Open {
    const name = `S${this.#points.length}`;
    return { name, id: name, trace, start: this.#point(name, process, at, causes) };
  }

  #close({ name, id, trace, start }: Open, at: number, more: Partial<Span>, causes: Point[] = []): Point {
    const { resource, skewMs } = start.process;
    const offsetMs = skewMs + (this.#conditions.areStartsRounded ? Math.floor(start.at) - start.at : 0);
    this.spans.push(span(name, resource, start.at + offsetMs, at + offsetMs, { id, trace, ...more }));
    return this.#point(`end of ${name}`, start.process, at, causes);
  }

  #point(name: string, process: Process, at: number, causes: Point[] = []): Point {
    this.#points.push({ name, process, at, causes });
    return this.#points.at(-1)!;
  }

  #upTo = (most: number): number => this.#random() * most;
  #pause = (): number => (this.#conditions.isQuick ? 0.02 + this.#upTo(0.6) : 0.1 + this.#upTo(4));
  #pick = <Item>(items: readonly Item[]): Item => items[Math.floor(this.#upTo(items.length))]!;
}

const statusOf = (code: number): Partial<Span> => ({
  error: code >= 500 ? "" : null,
  attributes: { "http.response.status_code": code },
});
