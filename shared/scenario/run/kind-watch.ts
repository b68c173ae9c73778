/** What a kind of node adds to a run: it follows its nodes by their events, and carries out its own actions. */
import type { NodeId } from "../../ids.ts";
import type { Mutable } from "../../mutable.ts";
import type { RecordedEvent, TraceEvent } from "../../events/event.ts";
import type { CallAnswer, DataRequest, NodeView } from "../run.types.ts";
import type { Action, Condition, DataAction, KindAction, KindCondition } from "../schema.ts";
import type { Calls, Made, Wanted } from "./calls.ts";
import type { Timers } from "./timers.ts";

/** Follows the nodes of one run by their events. The world feeds it until the run begins, and then the run does. */
export interface KindWatch {
  /** False while the events show that the run cannot begin yet. */
  readonly isReady: boolean;
  /** The run begins, and will wait for these conditions. */
  start(conditions: readonly Condition[]): void;
  /** Whether `see` uses such events of nodes. */
  usesEvent(event: Pick<TraceEvent, "type" | "op" | "name">): boolean;
  see(event: RecordedEvent): void;
  /** The process of this node is about to end. */
  forget(node: NodeId): void;
  /** Null when the condition is true; otherwise a clause that says what is missing. */
  missing(condition: KindCondition, running: readonly NodeId[]): string | null;
  /** For a kind that can tell whether it has recovered: null when it has, otherwise a clause that says what is missing. */
  unready?(running: readonly NodeId[], views: readonly NodeView[]): string | null;
  acts?(acts: Performer): KindActs;
}

export interface KindActs {
  /** Adds the action's options to its request, when the client's turn has come. */
  withOptions?(request: Mutable<DataRequest>, action: DataAction, client: string): Made | string;
  /** Like {@link Performer.perform}. */
  perform(action: KindAction, done: Done, client: string | undefined): void;
}

/** `answer`: that of a request, where the action is one. */
export type Done = (error?: string, answer?: CallAnswer) => void;

export interface Caller {
  readonly node: NodeId;
  readonly client?: string | undefined;
  readonly as?: string | undefined;
}

/** What a kind may use to carry out its actions. */
export interface Performer {
  readonly calls: Calls;
  readonly timers: Timers;
  readonly running: readonly NodeId[];
  /** Whether a request tells its node the name that the scenario gives its client. */
  readonly namesClients: boolean;
  /**
   * Calls `done` once: without an argument when the action was answered or carried out, otherwise with one sentence. A
   * refused request counts as answered.
   */
  perform(action: Action, done: Done, client?: string): void;
  /** Queues a request at its client. */
  ask(caller: Caller, returned: Wanted["returned"], make: Wanted["make"]): void;
  /** The result carries out a later part of the present action, whose requests are then recorded as that action's. */
  continuation(): (act: () => void) => void;
}

/** For a kind that needs to follow nothing. */
export const idleWatch: KindWatch = {
  isReady: true,
  start() {},
  usesEvent: () => false,
  see() {},
  forget() {},
  missing: () => null,
};
