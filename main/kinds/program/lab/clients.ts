/**
 * The clients of a cluster of programs, as the nodes see them: a name, requests with a `msg_id` from 1, and replies
 * that are matched by `in_reply_to`. It records each request when it is delivered, and how it has ended.
 *
 * A client gives up when its node ends. The outcome is unknown, as after a time-out. A request to a node that does not
 * run fails at once, and definitely. A late reply is only counted, because correct programs send them after a
 * partition.
 */
import { isList } from "../../../../shared/checks/value.ts";
import { asRequestId, type NodeId, type RequestId } from "../../../../shared/ids.ts";
import { failureOf } from "../../../../shared/kinds/program/errors.ts";
import { type Message, nameOf } from "../../../../shared/kinds/program/host/message.ts";
import { type strayReplies, strayReply } from "../../../../shared/kinds/program/host/sentences.ts";
import type { Body, ClientLine, Completion, Exchange } from "../../../../shared/kinds/program/types.ts";
import { now } from "../../../time.ts";
import type { Envelope } from "./envelope.ts";
import type { Misbehaviours } from "../../../lab/hosting/misbehaviours.ts";
import type { ProgramTrace } from "./trace.ts";
import type { LabRecorder } from "../../../../shared/lab/types.ts";
import { afterAwake } from "../../../standstill.ts";

/** The host's own clients are numbered from here, apart from those of a load. */
const firstOwnNumber = 1_001;
/** A client remembers so many requests that it has given up, to tell a late reply from a wrong one. */
const givenUpMax = 1_000;
const readingTypes = new Set(["read", "poll", "list_committed_offsets"]);

interface Request {
  readonly id: RequestId;
  readonly op: "internal" | "get" | "put";
  readonly type: string;
  readonly sentAt: number;
  readonly cancelTimeout: () => void;
  readonly resolve: (exchange: Exchange) => void;
  isDelivered: boolean;
}

interface Session {
  readonly name: string;
  /** Its name in the recording. */
  readonly label: string;
  readonly node: NodeId;
  readonly isSetUp: boolean;
  readonly requests: Map<number, Request>;
  readonly givenUp: Set<number>;
  lastId: number;
  hasLeft: boolean;
}

export interface ClientsOptions {
  readonly nodes: readonly NodeId[];
  readonly trace: ProgramTrace;
  /** It takes the requests whose clients give up before the delivery. */
  readonly recorder: LabRecorder | null;
  readonly misbehaviours: Misbehaviours;
  readonly send: (message: Message, onDelivered: () => void) => void;
  /** A reply has been ignored for this reason. */
  readonly onStray: (node: NodeId, sentence: () => string) => void;
}

export class Clients {
  lateReplies = 0;
  isClosed = false;
  readonly #options: ClientsOptions;
  readonly #sessions = new Map<string, Session>();
  #nextNumber = firstOwnNumber;

  constructor(options: ClientsOptions) {
    this.#options = options;
  }

  has(name: string): boolean {
    return this.#sessions.has(name);
  }

  /** The nodes see `label` if it is a free name like c1. Programs tell clients by that form. */
  open(node: NodeId, label?: string): ClientLine {
    return this.#lineOf(this.#add(node, label, false));
  }

  /** For `init` and the set-up: a client that leaves afterwards. The caller reports its failure. */
  async visit(node: NodeId, act: (line: ClientLine) => Promise<Completion>): Promise<Completion> {
    const session = this.#add(node, undefined, true);
    const completion = await act({ ...this.#lineOf(session), complain() {} });
    session.hasLeft = true;
    return completion;
  }

  onReply({ from, dest, body: text }: Envelope, body: Body): void {
    const session = this.#sessions.get(dest)!;
    const { in_reply_to: id } = body;
    if (typeof id !== "number") return this.#stray(from!, dest, text, "no-in-reply-to");
    const request = session.requests.get(id);
    if (request?.isDelivered !== true) {
      if (session.givenUp.delete(id)) this.lateReplies += 1;
      else this.#stray(from!, dest, text, session.hasLeft ? "departed-client" : "unexpected-reply");
      return;
    }
    request.cancelTimeout();
    session.requests.delete(id);
    const { trace } = this.#options;
    const outcome = body["type"] === "error" ? { ok: false, error: errorNameOf(body) } : { ok: true };
    const detail = { client: session.label, ...outcome, ...trace.clientBody(from!, text) };
    trace.local(from!, "reply", detail, request.op, request.id);
    request.resolve({ body, request: request.id });
  }

  isWaitingFor(node: NodeId): boolean {
    return this.#sessions.values().some((session) => session.node === node && session.requests.size > 0);
  }

  /** The node's process has ended, so its clients wait no longer. */
  giveUpOn(node: NodeId): void {
    for (const session of this.#sessions.values()) {
      if (session.node === node) for (const id of session.requests.keys()) this.#giveUp(session, id);
    }
  }

  /** Requests under way end without an event. */
  close(): void {
    this.isClosed = true;
    for (const { requests } of this.#sessions.values()) {
      for (const { id, cancelTimeout, resolve } of requests.values()) {
        cancelTimeout();
        resolve({ body: null, request: id });
      }
      requests.clear();
    }
  }

  #lineOf(session: Session): ClientLine {
    const { node } = session;
    return {
      node,
      now,
      ask: (body, timeoutMs) => this.#ask(session, body, timeoutMs),
      // After the end, a client that retries must not keep the process alive.
      wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms).unref()),
      complain: (kind, sentence, request) =>
        this.#options.misbehaviours.warn(node, kind, () => sentence, request),
    };
  }

  #add(node: NodeId, label: string | undefined, isSetUp: boolean): Session {
    const isTaken = (name: string) => this.has(name) || this.#options.nodes.includes(name as NodeId);
    let name = label ?? "";
    while (!/^c\d+$/.test(name) || isTaken(name)) name = `c${this.#nextNumber++}`;
    const session = {
      name,
      label: label ?? name,
      node,
      isSetUp,
      requests: new Map(),
      givenUp: new Set<number>(),
      lastId: 0,
      hasLeft: false,
    };
    this.#sessions.set(name, session);
    return session;
  }

  #ask(session: Session, { type = null, ...fields }: Body, timeoutMs: number): Promise<Exchange> {
    if (this.isClosed) return Promise.resolve({ body: null });
    const { trace, send } = this.#options;
    const { name, node, label: client } = session;
    const number = (session.lastId += 1);
    const { promise, resolve } = Promise.withResolvers<Exchange>();
    const op = session.isSetUp ? "internal" : effectOf(type, fields);
    const expire = () => {
      if (session.requests.has(number)) this.#giveUp(session, number);
    };
    // When the lab was busy, its timers fire before it reads a reply that is there already.
    const cancelTimeout = afterAwake(timeoutMs, () => setImmediate(expire));
    const request: Request = {
      id: asRequestId(`${name}.${number}`),
      op,
      type: typeof type === "string" ? type : "",
      sentAt: now(),
      cancelTimeout,
      resolve,
      isDelivered: false,
    };
    session.requests.set(number, request);
    const body = JSON.stringify({ type, ...fields, msg_id: number });
    send({ src: name, dest: node, body, name: nameOf(type) }, () => {
      request.isDelivered = true;
      const queuedMs = Math.round(1_000 * (now() - request.sentAt)) / 1_000;
      const detail = {
        client,
        type: request.type,
        ...trace.clientBody(node, body),
        ...(op !== "internal" && { queuedMs }),
      };
      trace.local(node, "request", detail, op, request.id);
      // The client of a paused node may have given up before the delivery.
      if (!session.requests.has(number)) this.#recordTimeout(session, request);
    });
    return promise;
  }

  #giveUp(session: Session, number: number): void {
    const { requests, givenUp } = session;
    const request = requests.get(number)!;
    request.cancelTimeout();
    requests.delete(number);
    if (givenUp.add(number).size > givenUpMax) givenUp.delete(givenUp.values().next().value!);
    if (request.isDelivered) this.#recordTimeout(session, request);
    else this.#recordUndelivered(session, request);
    request.resolve({ body: null, request: request.id });
  }

  #recordTimeout({ node, label }: Session, { op, id }: Request): void {
    this.#options.trace.local(node, "reply", { client: label, ok: false, error: "timeout" }, op, id);
  }

  #recordUndelivered({ node, label: client }: Session, { op, id, type, sentAt }: Request): void {
    if (op === "internal") return;
    const sent = { node, op, type, client, request: id, ms: now() - sentAt };
    this.#options.recorder?.lab("request-ended", { ...sent, error: "timed_out", definite: false });
  }

  #stray(node: NodeId, client: string, body: string, kind: keyof typeof strayReplies): void {
    const sentence = () => strayReply(node, client, body, kind);
    this.#options.misbehaviours.warn(node, kind, sentence);
    this.#options.onStray(node, sentence);
  }
}

const errorNameOf = ({ code }: Body) => failureOf({ code: typeof code === "number" ? code : null }).code;

/** The `op` of a request's events. */
export const effectOf = (type: unknown, fields: Body): "get" | "put" =>
  onlyReads(type, fields) ? "get" : "put";

const onlyReads = (type: unknown, { txn = null }: Body): boolean =>
  isList(txn) ? txn.every((step) => isList(step) && step[0] === "r") : readingTypes.has(type as string);
