/** Writes the events of a run of programs by hand. */
import type { Detail, RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

type Body = { readonly type: string } & Detail;

export class ProgramRun {
  readonly events: RecordedEvent[] = [];
  readonly #counts = new Map<string, number>();
  readonly #lives = new Map<string, number>();
  #now = 1_000_000;

  constructor(workload: string, count: number) {
    const nodes = Array.from({ length: count }, (_, index) => `n${index}`);
    this.lab("cluster", { name: "", nodes, kind: "program", features: ["program"], settings: { workload } });
    for (const node of nodes) this.start(node);
  }

  get eventLog(): EventLog {
    return EventLog.of(this.events);
  }

  #add(node: string, name: string, rest: object): RecordedEvent {
    const seq = this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1).get(node);
    const place = {
      id: this.events.length + 1,
      node,
      life: this.#lives.get(node) ?? 1,
      seq,
      at: (this.#now += 0.1),
    };
    const event = { ...place, type: "local", op: "internal", name, clock: null, ...rest } as RecordedEvent;
    this.events.push(event);
    return event;
  }

  wait(ms: number): void {
    this.#now += ms;
  }

  lab(name: string, detail: Detail): RecordedEvent {
    return this.#add("lab", name, { op: "lab", detail });
  }

  start(node: string): void {
    this.#lives.set(node, this.events.length);
    this.#add(node, "start", {});
  }

  partition(one: string[], other: string[]): RecordedEvent {
    const cut = one.flatMap((a) => other.flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
    return this.lab("partition", { id: 1, kind: "halves", groups: [one, other], cut });
  }

  local(node: string, name: string, detail: Detail): RecordedEvent {
    return this.#add(node, name, { detail });
  }

  request(node: string, client: string, body: Body): RecordedEvent {
    const detail = { client, type: body.type, body: JSON.stringify(body) };
    const op = body.type === "read" ? "get" : "put";
    return this.#add(node, "request", { op, request: `r${this.events.length}`, detail });
  }

  /** Without a body, the client has given up. */
  reply(
    { op, request, node: asked, detail }: RecordedEvent,
    body: Body | null,
    node: string = asked,
  ): RecordedEvent {
    const outcome =
      body === null
        ? { ok: false, error: "timeout" }
        : { ok: body.type !== "error", body: JSON.stringify(body) };
    return this.#add(node, "reply", { op, request, detail: { client: detail!["client"], ...outcome } });
  }

  send(node: string, peer: string, body: Body): RecordedEvent {
    const detail = { body: JSON.stringify(body) };
    return this.#add(node, body.type.toUpperCase(), {
      type: "send",
      peer,
      message: `m${this.events.length}`,
      detail,
    });
  }

  /** Returns the send. */
  deliver(send: RecordedEvent): RecordedEvent {
    this.#add(send.peer!, send.name, { type: "receive", peer: send.node, message: send.message });
    return send;
  }

  drop(send: RecordedEvent): RecordedEvent {
    const { node, name, peer, message } = send;
    this.#add(node, name, { type: "lost", peer, message, detail: { reason: "blocked" } });
    return send;
  }
}
