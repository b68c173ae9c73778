/** What the count of the diagram clock (./count.ts) knows at a moment, and its form in a keyframe. */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { MessageId, NodeId, TimeMs } from "../../ids.ts";
import type { Cluster } from "../cluster.ts";
import { type Announced, nothingAnnounced } from "./own-requests.ts";
import type { KeyName } from "./rules.ts";

export interface Lane {
  /** That of its latest counted step. Null after a gap, which may hide such steps. */
  readonly clock: VectorClock | null;
  /** The time from which the clock is null. */
  readonly unknownFrom?: TimeMs;
  /** Its counted messages that a fault in force has stopped. Their repetitions are not drawn. */
  readonly stopped: readonly string[];
  /** See `StepFacts`. */
  readonly memory?: unknown;
}

export interface SentMessage {
  /** The clock of its lane when it left. */
  readonly clock: VectorClock | null;
  /** Whether the step that sent it is a mark. */
  readonly isFromMark?: true;
  /** See `carried` and `answered` of `StepFacts`. */
  readonly keys?: readonly KeyName[];
  readonly answers?: readonly KeyName[];
  /** It has waited for delivery by hand, and may be duplicated there. */
  readonly hasWaited?: true;
}

/** Only the maps are changed in place, so copies share everything else. */
export interface DiagramState {
  cluster: Cluster | null;
  isJoined: boolean;
  /** True for a part of a session, whose events carry their clocks (./stamps.ts). */
  isPart: boolean;
  announced: Announced;
  /** The counted keys with the times of their first requests, oldest first. */
  readonly keys: Map<KeyName, TimeMs>;
  readonly lanes: Map<NodeId, Lane>;
  /** Recent strong requests. Raft's events name them, and not their keys. */
  readonly strong: Map<string, readonly KeyName[]>;
  /** The messages in flight, except for gossip. */
  readonly sent: Map<MessageId, SentMessage>;
  /** The latest ones that have arrived. The network may deliver them again. */
  readonly arrived: Map<MessageId, SentMessage>;
  /** Steps that wait for the send of their message, or for an earlier step of their lane. */
  waiting: readonly (readonly RecordedEvent[])[];
}

const mapNames = ["keys", "lanes", "strong", "sent", "arrived"] as const;

export const emptyDiagramState = (): DiagramState => ({
  cluster: null,
  isJoined: false,
  isPart: false,
  announced: nothingAnnounced,
  keys: new Map(),
  lanes: new Map(),
  strong: new Map(),
  sent: new Map(),
  arrived: new Map(),
  waiting: [],
});

type Pairs = Iterable<readonly [unknown, unknown]>;

const withMaps = (state: object, change: (pairs: Pairs) => Pairs): object => ({
  ...state,
  ...Object.fromEntries(mapNames.map((name) => [name, change((state as DiagramState)[name])])),
});

/** The state as JSON. It shares nothing that changes. */
export const packDiagram = (state: DiagramState): object => withMaps(state, (pairs) => [...pairs]);

/** Takes a state, or a packed one. */
export const copyOfDiagram = (state: object): DiagramState =>
  withMaps(state, (pairs) => new Map(pairs)) as DiagramState;
