/**
 * The parts of a run of programs, and what each gives to the others. A protocol turns the invocations of a workload
 * into requests, its clients turn these into messages, and the host carries these to the processes.
 */
import type { Operation } from "../../checks/types.ts";
import type { Value } from "../../checks/value.ts";
import type { NodeId, RequestId, TimeMs } from "../../ids.ts";
import type { Json } from "../../events/event.ts";
import type { ProgramSettings } from "./settings.ts";
import type { Invocation } from "../../workloads/types.ts";
import type { Shortfall } from "../../shortfall.ts";

/** The body of a message. Numbers are exact. */
export interface Body {
  readonly [field: string]: Value;
}

/** One of Maelstrom's services. Returns the body of its reply, without `in_reply_to`, or null for no reply. */
export type Service = (caller: string, body: Body, now: TimeMs) => Body | null;

/** The result of one message of a client. `body` is null when no reply came in time. */
export interface Exchange {
  readonly body: Body | null;
  /** Absent when the node did not run, so that nothing was recorded. */
  readonly request?: RequestId;
}

/** A client's connection to its node. The host adds `msg_id`, matches the reply and records both. */
export interface ClientLine {
  readonly node: NodeId;
  /** Never rejects. */
  ask(body: Body, timeoutMs: TimeMs): Promise<Exchange>;
  now(): TimeMs;
  /** Resolves after this time. */
  wait(ms: TimeMs): Promise<void>;
  /** Reports a reply that does not fit the workload. The host records the first of each `kind`, and counts the others. */
  complain(kind: string, sentence: string, request?: RequestId): void;
}

/**
 * A request as the action `call` of a scenario and the command `node.call` have it. `kind` is the type of the message,
 * and the other fields are those of its body. A client fills in what only it knows, such as the offsets of a poll.
 * `final: true` marks a final read, and is not sent.
 */
export interface ProgramRequest {
  readonly kind: string;
  readonly [field: string]: Json;
}

/** A request that did not succeed. `definite`: it certainly had no effect. */
export interface Failure {
  readonly ok: false;
  readonly definite: boolean;
  /** Present when the request has failed for lack of responses. */
  readonly shortfall?: Shortfall | undefined;
  /** The name of the node's error, or "unknown-error", "timeout", "malformed-reply" or "bad-request". */
  readonly code: string;
  readonly message: string;
}

/** How a request has ended. `result` is the one field that the reply adds, such as the id, or null if it adds none. */
export type Completion = { readonly request?: RequestId } & (
  | { readonly ok: true; readonly result: Value }
  | Failure
);

/** Has one request under way, and stays with its node. */
export interface Client {
  /** Never rejects. */
  invoke(request: ProgramRequest): Promise<Completion>;
}

/** What a checker must know of an operation, beyond who made it and when. */
export type OperationMeaning = Pick<
  Operation,
  "f" | "key" | "input" | "output" | "outcome" | "error" | "isFinal"
>;

export interface WorkloadContext {
  readonly settings: ProgramSettings;
  readonly nodes: readonly NodeId[];
}

/** How a workload is spoken with a program. */
export interface Protocol {
  /** The kinds of request that have a button in the window. */
  readonly byHand: readonly string[];
  /** What a node gets after each `init`, such as its topology. */
  setUp?(context: WorkloadContext): readonly Body[];
  /** Returns a function that opens a client. Call it once for a cluster, because its clients may share what they know. */
  clients(context: WorkloadContext): (line: ClientLine) => Client;
  /** `earlier`: an earlier request like it, for the same key if there is one. */
  requestOf(invocation: Invocation, earlier?: ProgramRequest): ProgramRequest;
  /** `completion` is null while the request is under way. Returns null for a request that the history leaves out. */
  meaningOf(request: ProgramRequest, completion: Completion | null): OperationMeaning | null;
}
