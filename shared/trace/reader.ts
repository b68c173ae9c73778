/** How the events of one kind of node are read. Each kind fills this in, and ../kinds/readers.ts picks the session's. */
import type { DiagramRules } from "./diagram/rules.ts";
import type { Key, NodeId, TimeMs } from "../ids.ts";
import type { Detail, RecordedEvent } from "../events/event.ts";
import type { DetailOf } from "../events/typed.ts";
import type { Decision } from "./decisions/decision.ts";
import type { Carried, HeldVersion } from "./decisions/numbers.ts";
import type { EventLog } from "./event-log.ts";
import type { SessionModel } from "./state/state.ts";
import { type Carrier, type KeyCopies, type KeyVersions, orderedVersionsAt } from "./keys/versions.ts";
import { reasonOf } from "./words/words.ts";

/** A span of time in which a node has a role. A leader's is drawn filled, and any other dashed. */
interface Role {
  readonly text: string;
  readonly isLeader: boolean;
  /** True while another node leads too, and has begun to later. */
  readonly isRivalled?: boolean;
  readonly from: TimeMs;
  readonly to: TimeMs | null;
}

/** A line across the lanes, through one event of each node. */
export interface Cut {
  readonly text: string;
  readonly events: ReadonlyMap<string, RecordedEvent>;
  /** Whether the node made the cut before it handled the message of the same step. */
  readonly precedesMessage: (event: RecordedEvent) => boolean;
}

/** A request without an answer at the time `until`, with its events up to then. Null means the end of the event log. */
export interface OpenRequest {
  readonly began: RecordedEvent;
  readonly events: readonly RecordedEvent[];
  readonly until: TimeMs | null;
}

/** What such a request still needs. */
export interface Need {
  /** For its bar: "waits, 1 of 2 acks (W = 2)". */
  readonly label: string;
  readonly sentence: string;
  /** Among these events are the sends of all messages whose delivery may bring it nearer to its answer. */
  readonly helpful: readonly RecordedEvent[];
  /** Neither a message nor time helps. The words name the command that the user must give. */
  readonly needsCommand?: boolean;
}

export interface TraceReader {
  /** False when the lab sees only the bytes between nodes. An order then says what they could have known (./outside.ts). */
  readonly seesInside: boolean;
  /** False when the host records a node's events. They then have no clock, and a start does not say what the node kept. */
  readonly reportsItself: boolean;
  /** `before` is the event before it in its lane. */
  beginsStep(event: RecordedEvent, before: RecordedEvent): boolean;
  /** Absent for a kind without a diagram clock. */
  readonly diagramRules?: DiagramRules;
  /** Takes an end of a message (./order/data-messages.ts). */
  carriesData(end: RecordedEvent): boolean;

  /**
   * Null when the general sentence is enough. For a message it follows the general one, unless the lab does not see
   * inside: then it is the whole sentence, for any event.
   */
  sentence(event: RecordedEvent, eventLog: EventLog): string | null;
  /** For an event of the lab. Null when the general sentence is right. */
  readonly labSentence?: (event: RecordedEvent, eventLog: EventLog) => string | null;
  /** What the causal session of a request requires of its key: "needs {node-1: 2}". */
  readonly sessionOf?: (eventLog: EventLog, request: RecordedEvent) => string | null;
  /** The name that a message has in pictures, if its sender has chosen one. */
  readonly chosenName?: (event: RecordedEvent) => string | undefined;
  /**
   * A few words for an event or a message on a node's lane, in the terms of the user's code; null when it has none. `most`:
   * the letters that the body of a message may take. Absent when the general words for keys and values fit the kind.
   */
  readonly words?: (eventLog: EventLog, event: RecordedEvent, most: number) => string | null;
  /** The words beside an event's sign, for a kind without `words`. Null when its name says enough. */
  label(event: RecordedEvent): string | null;
  /** The whole detail of an event that has one, on one line. */
  detailText(event: RecordedEvent): string;
  /** A message in one word. */
  messageName(send: RecordedEvent): string;
  /** Why a message was lost, as a clause. */
  lossReason(lost: RecordedEvent): string;
  /** The messages with which a node refuses a request, each with the reason as a clause. */
  readonly refusals: ReadonlyMap<string, string>;
  /** What a node decided in one step (./steps.ts), in the protocol's order. Empty where the recording does not prove one. */
  decisionsIn(eventLog: EventLog, step: readonly RecordedEvent[]): readonly Decision[];
  /**
   * What the receiver of a message will compare. Empty when there is nothing, or the recording does not tell it. The numbers
   * are written like those of the replicas at the moment `at`, by default that of the send.
   */
  carriedBy(eventLog: EventLog, send: RecordedEvent, at?: TimeMs | null): readonly Carried[];
  /** The numbers of a replica's version, written as in `carriedBy`. Null when the recording does not tell them. */
  numbersOf(eventLog: EventLog, version: HeldVersion): string | null;
  /** For a kind whose messages can be delivered by hand (./clients/awaited.ts). */
  readonly needOf?: (eventLog: EventLog, request: OpenRequest) => Need;

  roles(eventLog: EventLog, node: NodeId): Role[];
  cuts(eventLog: EventLog): Cut[];
  /** What the node that started at this moment found on its disk, apart from keys. */
  kept(eventLog: EventLog, node: NodeId, at: TimeMs): string | null;

  /** Null means the end of the event log. */
  versionsAt(eventLog: EventLog, key: Key, at: TimeMs | null): KeyVersions;
  /** The copies of a key that a consensus protocol keeps; null for any other key. `model` is that of the moment `at`. */
  strongCopiesAt(eventLog: EventLog, model: SessionModel, key: Key, at: TimeMs | null): KeyCopies | null;
  /** Whether a request for the key goes through a consensus protocol. With an empty `consistency`, the cluster decides. */
  isStrong(model: SessionModel, key: string, consistency: string): boolean;
  /** The nodes that should have a key. */
  ownersOf(
    model: Pick<SessionModel, "replication" | "moves">,
    nodes: readonly NodeId[],
    key: Key,
  ): readonly NodeId[];
  /** What brought a node the version of a key that it stored at this event. */
  carrierOf(eventLog: EventLog, key: Key, stored: RecordedEvent): Carrier;
  /** The node that leads the strong requests for a key; null when none does. */
  leaderOf(model: SessionModel, key: Key): { readonly node: NodeId; readonly term: number } | null;
  /** "leader" or "leads groups 0, 2"; null for a node that leads nothing. */
  describeLead(model: SessionModel, node: NodeId): string | null;
  /** Whether it has not learnt yet that another node has replaced it as leader. */
  isStaleLeader(model: SessionModel, node: NodeId): boolean;
  /** The name of the cluster, in place of its kind, which may be the path of a file. */
  readonly nameIn?: (eventLog: EventLog) => string | null;
  /** The settings that a person needs to know first. */
  describeSettings(model: SessionModel): string[];
  /** The settings that are not the default. `headline` has those that `describeSettings` tells too. */
  readonly unusualSettings: (setup: DetailOf<"cluster">) => { headline: string[]; others: string[] };
  /** For a reader who has never seen the lab: a page whose words match a `term` says its `meaning`. */
  readonly glossary?: readonly { readonly term: RegExp; readonly meaning: string }[];
  /** Brings the indexes up to date that only this kind has. */
  updateIndexes(eventLog: EventLog): void;
}

/** The settings that are switched off, and the links. */
const switchesOf = (settings: Detail = {}): string[] =>
  Object.entries(settings).flatMap(([name, is]) =>
    is === false ? `${name} off` : name === "links" && typeof is === "string" ? `${is} links` : [],
  );

/** For a kind that has only the common events. */
export const plainReader: TraceReader = {
  seesInside: true,
  reportsItself: true,
  beginsStep: (event, before) =>
    event.type === "receive" ||
    event.name === "request" ||
    event.name === "start" ||
    event.at !== before.at ||
    event.life !== before.life ||
    // An exported part may lack the event that began the step (./diagram/stamps.ts).
    event.detail?.["diagramClock"] !== undefined,
  carriesData: ({ op }) => op !== "membership",
  sentence: () => null,
  label: () => null,
  detailText: ({ detail }) => JSON.stringify(detail),
  messageName: ({ name }) => name,
  lossReason: reasonOf,
  refusals: new Map(),
  decisionsIn: () => [],
  carriedBy: () => [],
  numbersOf: () => null,
  roles: () => [],
  cuts: () => [],
  kept: () => null,
  versionsAt: orderedVersionsAt,
  strongCopiesAt: () => null,
  isStrong: () => false,
  ownersOf: (_model, nodes) => nodes,
  carrierOf: () => "other",
  leaderOf: () => null,
  describeLead: () => null,
  isStaleLeader: () => false,
  describeSettings: ({ cluster }) => switchesOf(cluster?.settings),
  unusualSettings: ({ settings }) => ({ headline: switchesOf(settings), others: [] }),
  updateIndexes: () => undefined,
};
