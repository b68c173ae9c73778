/**
 * What a kind of node decides about the diagram clock: which of the user's keys an event is about.
 *
 * A rule may look only at the step and at what happened before it. If it looked ahead, a later event could add a mark
 * to a lane, and every later mark of that lane would get another number.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { Key, RequestId } from "../../ids.ts";

/** A strong key and an eventual key of one name are two keys. The first letter of the name says which is meant. */
export type KeyName = string;

export const keyName = (key: string, isStrong: boolean): KeyName => `${isStrong ? "s" : "e"}${key}`;

export const keyOfName = (name: KeyName): { key: Key; isStrong: boolean } => ({
  key: name.slice(1) as Key,
  isStrong: name.startsWith("s"),
});

/** What is known while the events of one step are read. All keys in it are counted ones. */
export interface StepFacts<Memory = unknown> {
  readonly first: RecordedEvent;
  /** The keys of the message that began the step. */
  readonly carried: readonly KeyName[];
  /** If that message is only a response: the keys of the message that it responds to. */
  readonly answered: readonly KeyName[];
  /** Those among these keys that count. */
  counted(keys: readonly (string | undefined)[], isStrong: boolean): readonly KeyName[];
  allCounted(isStrong: boolean): readonly KeyName[];
  /** The keys of a recent strong request. Undefined for any other request. */
  ofStrong(request: RequestId | string | undefined): readonly KeyName[] | undefined;
  /** What the rules remember of this node's process, as JSON. They replace it, and never change it in place. */
  memory: Memory | undefined;
}

export interface DiagramRules<Memory = unknown> {
  /** Is called for each event of a step, in program order. The step is a mark if one of them has a key. */
  keysOf(event: RecordedEvent, facts: StepFacts<Memory>): readonly KeyName[];
}

/** For a kind whose events all name their key. */
export const plainDiagramRules: DiagramRules = {
  keysOf: ({ key }, facts) => facts.counted([key], false),
};
