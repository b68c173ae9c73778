/** Writes the events of a run of real servers by hand. */
import type { Detail, Json, RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const nodes = ["A", "B", "C"];

export class SystemRun {
  readonly events: RecordedEvent[] = [];
  readonly #counts = new Map<string, number>();
  #cut: string[] = [];
  #held: RecordedEvent[] = [];
  #now = 1_000_000;

  /** A leads. */
  constructor() {
    const system = { name: "test", leaders: ["leader"] };
    this.lab("cluster", { name: "", nodes, kind: "etcd", features: ["system"], settings: {}, system });
    for (const node of nodes) this.local(node, "start", {});
    for (const node of nodes) this.role(node, node === "A" ? "leader" : "follower");
  }

  get eventLog(): EventLog {
    return EventLog.of(this.events);
  }

  #add(node: string, name: string, rest: object): RecordedEvent {
    const seq = this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1).get(node);
    const place = { id: this.events.length + 1, node, life: 2 ** 40, seq, at: (this.#now += 0.1) };
    const event = { ...place, type: "local", op: "internal", name, clock: null, ...rest } as RecordedEvent;
    this.events.push(event);
    return event;
  }

  lab(name: string, detail: Detail): RecordedEvent {
    return this.#add("lab", name, { op: "lab", detail });
  }

  local(node: string, name: string, detail: Detail): RecordedEvent {
    return this.#add(node, name, { detail });
  }

  role(node: string, role: string | null): RecordedEvent {
    return this.local(node, "role", { role });
  }

  /** Every node sends a heartbeat to every other one, ten times a second. */
  idle(ms: number): void {
    for (let left = ms; left > 0; left -= 100) {
      this.#now += 50;
      for (const from of nodes) for (const to of nodes) if (from !== to) this.send(from, to, "PING");
      this.#now += 50;
    }
  }

  send(node: string, peer: string, name: string, text?: string): RecordedEvent {
    const isHeld = this.#cut.includes(`${node}>${peer}`);
    const detail = { port: "peer", bytes: 50, ...(text && { text }), ...(isHeld && { held: true }) };
    const op = name === "PING" ? "membership" : "internal";
    const send = this.#add(node, name, { type: "send", op, peer, message: `m${this.events.length}`, detail });
    if (isHeld) this.#held.push(send);
    else this.#deliver(send);
    return send;
  }

  /** Returns the send of a datagram, and its loss. */
  lose(node: string, peer: string, reason: string): RecordedEvent[] {
    const common = { peer, message: `m${this.events.length}` };
    return [
      this.#add(node, "DATA", { ...common, type: "send", detail: { port: "peer", bytes: 50 } }),
      this.#add(node, "DATA", { ...common, type: "lost", detail: { reason } }),
    ];
  }

  #deliver({ node, peer, name, op, message }: RecordedEvent): void {
    this.#add(peer!, name, { type: "receive", op, peer: node, message });
  }

  isolate(node: string): RecordedEvent {
    const others = nodes.filter((other) => other !== node);
    this.#cut = others.flatMap((other) => [`${node}>${other}`, `${other}>${node}`]);
    return this.lab("partition", { id: 1, kind: "isolate", groups: [[node], others], cut: this.#cut });
  }

  block(from: string, to: string): void {
    this.#cut.push(`${from}>${to}`);
    this.lab("link", { from, to, settings: { blocked: true } });
  }

  heal(): void {
    this.lab("heal", {});
    for (const send of this.#held) this.#deliver(send);
    [this.#cut, this.#held] = [[], []];
  }

  /** What a cut holds is lost. */
  breakConnections(): void {
    for (const { node, peer, name, message } of this.#held)
      this.#add(node, name, { type: "lost", peer, message, detail: { reason: "unreachable" } });
    [this.#cut, this.#held] = [[], []];
  }

  /** An operation of an application, during which `work` happens. Returns the reply. */
  serve(node: string, f: string, key: string, work: () => void, ok = true): RecordedEvent {
    const common = { op: "put", request: `r${this.events.length}`, key };
    this.#add(node, "request", { ...common, detail: { client: "c", f } });
    work();
    return this.#add(node, "reply", { ...common, detail: { client: "c", ok } });
  }

  loseAnswer(node: string, peer: string, text: string): void {
    const common = { peer, message: `m${this.events.length}` };
    this.#add(node, "COMPLETE", { ...common, type: "send", detail: { port: "peer", bytes: 50, text } });
    this.#add(node, "COMPLETE", { ...common, type: "lost", detail: { reason: "answer" } });
    this.local(node, "answer-lost", { loss: 1, port: "peer", request: "INSERT", as: "reset", caller: peer });
  }

  /** A write is sent to all other nodes. Returns the reply. `more` are fields of the reply. */
  call(node: string, f: string, value: Json, more: Detail = {}): RecordedEvent {
    const isRead = f === "get" || f === "read";
    const key = f === "put" || f === "get" ? { key: "k" } : {};
    const common = { op: isRead ? "get" : "put", request: `r${this.events.length}`, ...key };
    this.#add(node, "request", {
      ...common,
      detail: { client: more["client"] ?? "c", f, ...(!isRead && { value }) },
    });
    for (const other of nodes) if (!isRead && other !== node) this.send(node, other, "APPEND");
    const detail = { client: "c", ok: true, ...(isRead && { value }), ...more };
    return this.#add(node, "reply", { ...common, detail });
  }
}

/** The old leader answers with the old value. */
export function staleRead() {
  const run = new SystemRun();
  run.idle(500);
  const old = run.call("A", "put", "old");
  run.isolate("A");
  run.idle(1_000);
  const elected = run.role("B", "leader");
  const write = run.call("B", "put", "new");
  run.idle(500);
  const read = run.call("A", "get", "old");
  return { run, old, elected, write, read };
}

/** A leader that is cut off acknowledges so many additions. Then the other side goes on without them. */
export function lostWrites(count: number) {
  const run = new SystemRun();
  run.call("A", "add", 0);
  run.isolate("A");
  const lost = Array.from({ length: count }, (_, index) => {
    run.idle(100);
    return run.call("A", "add", index + 1);
  });
  run.role("C", "leader");
  run.idle(1_000);
  run.heal();
  run.role("A", "follower");
  run.idle(200);
  const read = run.call("A", "read", [0], { servedBy: "C" });
  return { run, lost, read };
}
