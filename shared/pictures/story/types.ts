/**
 * The story of a session: what happened to the data, in as few signs as possible. It leaves things out and never
 * invents one. Each part names the recorded events that it stands for.
 *
 * `x` is a place on the story's own axis (axis.ts). The picture (picture/) turns it into pixels.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { NamedKey } from "../../trace/search/subject.ts";
import type { EventClock } from "../../trace/diagram/names.ts";
import type { Point } from "../drawing/shapes.ts";
import type { NodeTone, ValueTone } from "./tones.ts";

/** One version of the followed key, or one label of an algorithm's node, in the user's words. */
export interface Value {
  /** Its dot, or for a strong key its index in the Raft log. */
  readonly id: string;
  readonly text: string;
  readonly tone: ValueTone;
  readonly isTombstone?: true;
  /** In a story of several keys, the name of its key. Versions of different keys may have the same id. */
  readonly keyName?: string;
  /** Present when it tells of a write that is only in the node's Raft log: the version that the node has applied. */
  readonly applied?: Value | null;
}

export interface FollowedKey extends NamedKey {
  /** The number of the palette that its values have. */
  readonly palette: number;
  /** False when the lanes have no room for it. Its marks and arrows are drawn all the same. */
  readonly hasBands: boolean;
}

export interface StoryKey extends FollowedKey {
  /** As its bands show it. No two keys of a story have the same. */
  readonly name: string;
}

export type MarkKind =
  | "write"
  | "read"
  | "join"
  | "start"
  | "discard"
  | "failure"
  | "step"
  | AlgorithmMarkKind;
type AlgorithmMarkKind = "action" | "timer" | "output";

/** One step of one node: what it received, what it did about that, and what it sent. */
export interface Mark {
  readonly node: NodeId;
  /** In program order. Only the first one can be a receive. */
  readonly events: readonly RecordedEvent[];
  /** The event that a click selects. */
  readonly lead: RecordedEvent;
  readonly kind: MarkKind;
  /** Null when the arrows and bands say all there is to say. */
  readonly label: string | null;
  /** A second line under the label. */
  readonly note?: string;
  /** The first line that a program logged in this step, with the id of its event. */
  readonly log?: { readonly event: number; readonly text: string };
  /** True where a span begins or ends. A picture that draws the span's bar needs no label. */
  readonly isSpanEdge?: true;
  /** True where a real server takes the lead. The time in which two lead needs room. */
  readonly isLeading?: boolean;
  /** Why it may not follow the mark before it in its lane, if an import has guessed that. */
  readonly guess?: string;
  /** The version that was written, stored or read here. */
  readonly value: Value | null;
  readonly request: RequestId | null;
  /** For each node, how many of its marks lead here along lanes and arrows, this one included. Between real servers, all bytes count. */
  readonly clock: VectorClock;
  /** Absent where the diagram clock does not count the step, and in a story without `eventClock`. */
  readonly diagramClock?: VectorClock;
  readonly x: number;
}

/** What a step means to a reader. */
export type Meaning = Pick<
  Mark,
  "lead" | "kind" | "label" | "note" | "log" | "isSpanEdge" | "isLeading" | "guess" | "value" | "request"
>;

interface Sent {
  readonly from: Mark;
  /** The version that it carries. */
  readonly value: Value | null;
  readonly label: string | null;
  /** Stands for the label where that has no room: the type of an algorithm's message without its body. */
  readonly shortLabel?: string;
  /** Stands for the `errand` of its style. */
  readonly errand?: string;
  /** True when somebody has written the label. Then it is all that is said about the message. */
  readonly isNamed?: true;
  /** True when a slide is complete without the label. */
  readonly isOptional?: true;
}

export interface Arrow extends Sent {
  readonly to: Mark;
  /** True when a cut has held it, on links that promise delivery. */
  readonly wasHeld?: true;
  /** Present on gossip, which has a style of its own, and these words for its label. A slide uses neither. */
  readonly gossip?: string;
  /** What it is to the spans at its ends. */
  readonly role?: "call" | "answer";
  /** Why an import drew it, although the file does not prove it. */
  readonly guess?: string;
}

export type MessageWords = Pick<Arrow, "label" | "shortLabel">;

/** A message that waits until somebody chooses it. */
export interface Waiting {
  readonly id: string;
  /** The field `message` of its send. The copies of a duplicated message have the same. */
  readonly messageId: string;
  /** Its letter or digit in the list. It may be empty. */
  readonly label: string;
  readonly words: string;
  readonly key?: string;
}

/** Messages of one step that have not arrived, all for the same reason. */
export interface Stub extends Sent {
  readonly receivers: readonly NodeId[];
  /** True when its receiver has stopped by itself while it handled the message. */
  readonly hasArrived?: boolean;
  /** "held": it waits at a cut. "unknown": the recording has a gap where they would arrive. */
  readonly fate: "cut" | "held" | "lost" | "under way" | "unknown";
  /** The cut or the end of a process that stopped them. It may have begun after they left. */
  readonly cause?: DrawnFault;
  /** A message that can be chosen now has a stub of its own. */
  readonly waiting?: Waiting;
  /** Their losses, or else their sends. */
  readonly events: readonly RecordedEvent[];
}

/** The line of a message in a picture. */
export interface Way {
  readonly part: Arrow | Stub;
  readonly points: readonly Point[];
}

/** A part of the axis. `to` is null while it lasts. */
export interface Interval {
  readonly from: number;
  readonly to: number | null;
}

/** A client's request, from the step that took it to the step that answered it. */
export interface Bar extends Interval {
  readonly request: RequestId;
  /** Absent unless the events or a lesson name the clients. */
  readonly client?: string;
  readonly asked: Mark;
  readonly answered: Mark | null;
  readonly outcome: "ok" | "failed" | "open";
  readonly text: string;
  /** What `text` says of the outcome, without any remark. Absent where there is nothing to shorten. */
  readonly result?: string;
  /** How many replicas had answered when the client was, if that is known: "2 of 3 copies", or "committed". */
  readonly quorum: string | null;
  /** In delivery by hand, what an open request needs: "waits, 1 of 2 acks (W = 2)". */
  readonly awaited?: string;
  readonly value: Value | null;
}

/** A span of an imported trace. */
export interface SpanBar extends Interval {
  readonly node: NodeId;
  /** Its start, its own events and its end, as far as they are drawn. */
  readonly marks: readonly Mark[];
  /** Its row within the lane, from 0. */
  readonly depth: number;
  readonly name: string;
  /** Null while it is open. */
  readonly duration: string | null;
  readonly outcome: "ok" | "failed" | "no answer" | "open";
  /** Words for an end that is not plain: "failed: card refused". */
  readonly ending: string | null;
  /** Whether it failed in the words of a span below it. */
  readonly repeatsFailure: boolean;
  /** Given where the arrow of its call lies outside of the picture, which cannot tell then. */
  readonly isCall?: boolean;
}

/** What a node held of one key. Concurrent versions are several values. */
export interface ValueBand extends Interval {
  readonly node: NodeId;
  readonly values: readonly Value[];
  readonly since: TimeMs;
}

export interface RoleBand extends Interval {
  readonly node: NodeId;
  readonly text: string;
  readonly isLeader: boolean;
  /** The node's events with which it begins and ends. A crash ends it without one. */
  readonly turns: readonly RecordedEvent[];
}

export type DrawnFault = Interval & {
  readonly event: number;
  readonly text: string;
  /** On a slide, whose author may have replaced it. */
  readonly usualText?: string;
  /** The id of the node's own event that tells of the fault, such as its crash between two sends. */
  readonly cause?: number;
  /** The node is taken out of the cluster at `from`. */
  readonly isRemoval?: true;
} & (
    | {
        readonly kind: "partition";
        readonly groups: readonly (readonly NodeId[])[];
        /** Ordered pairs "a>b". */
        readonly cut: readonly string[];
        /** Who is apart from whom, in words. */
        readonly sides: string;
        /** False while it lasts, and when another cut takes its place or its last node is removed. */
        readonly isHealed: boolean;
      }
    | { readonly kind: "down" | "paused" | "node" | "traitor"; readonly node: NodeId }
    /** What happens at one moment at a node that does not run: its disk is wiped, or its client gives up. `from` equals `to`. */
    | { readonly kind: "act"; readonly node: NodeId; readonly note?: string }
    /** A rule that drops, holds or changes messages. */
    | { readonly kind: "rule" }
    /** A fault of the recording, not of the cluster. `labels`: its text, and ever shorter ones. */
    | { readonly kind: "gap"; readonly node: NodeId; readonly labels: readonly string[] }
    /** A fault of these links, of which the first leads from `node` to `peer`. */
    | {
        readonly kind: "link";
        readonly node: NodeId;
        readonly peer: NodeId;
        readonly links: readonly string[];
        readonly isBlocked: boolean;
      }
  );

/** A broken property of an algorithm. */
export interface Breach {
  /** The id of the lab's event that reports it. */
  readonly event: number;
  readonly title: string;
  readonly reason: string;
  /** The steps without which it would hold. */
  readonly marks: readonly Mark[];
  /** Null for a property of the end of a run. */
  readonly brokenBy: RecordedEvent | null;
}

/** A place on the axis at which something is drawn, and its time. */
export interface Column {
  readonly x: number;
  readonly at: TimeMs;
  readonly id: number;
}

/** What the picture of a story needs to know about the kind of its nodes. */
export interface Look {
  /**
   * What the bands on the lanes show: each node's copy of the followed key, how far one value has come, the labels
   * that the nodes give themselves, or the roles that they report.
   */
  readonly bands: "copies" | "reach" | "labels" | "roles";
  /** True when messages go by their own names, because the story has no words for them. */
  readonly namesMessages: boolean;
  /** True when nothing tells which messages serve a request. Then all matter alike, until somebody looks at a step. */
  readonly messagesMatterAlike: boolean;
  /** True when the single steps of the nodes are the subject, and not the requests of clients. */
  readonly isStepwise: boolean;
  /** True when the marks leave the words of a request to its bar. */
  readonly barsNameRequests: boolean;
  /** True when each client is located at a node. Its bars lie beside that lane, and it outlives the node. */
  readonly clientsAtNodes: boolean;
  /** Whether a selected mark shows a vector clock. */
  readonly hasClocks: boolean;
  /** True when the order of the marks follows bytes that are not drawn. Then a cone means "could have known". */
  readonly ordersByBytes: boolean;
}

/** The numbers that a story shows unasked: those of each version, or the vector clock of each mark. */
export type ShownClocks = "versions" | "events";

export type { EventClock };

export interface Story {
  /** The key whose values the lanes show. Of several, the subject's. */
  readonly key: Key | null;
  /** Present when it follows several keys: all of them, in the order of their bands. */
  readonly keys?: readonly StoryKey[];
  readonly look: Look;
  /** True when the recording lacks what the nodes have exchanged: some bytes of real servers, or the messages of a plain log. */
  readonly hasUnseenBytes: boolean;
  /** True when messages were delivered by hand. Then the order of all requests is the subject. */
  readonly isDemonstration?: true;
  /** The nodes in natural order, or that of their sketch or trace, without those that were removed before the story begins. */
  readonly nodes: readonly NodeId[];
  /** The same from top to bottom, sorted by the sides of the latest partition, and within those by zone. */
  readonly order: readonly NodeId[];
  /** The zone of each node, in a cluster with zones. */
  readonly zones?: ReadonlyMap<string, string>;
  /** The name of a lane. Only in a sketch or an import does it differ from the id of its node. */
  readonly nameOf: (node: NodeId) => string;
  readonly tones: ReadonlyMap<NodeId, NodeTone>;
  /** From left to right: a cause comes before its effects. */
  readonly marks: readonly Mark[];
  /** By the id of each event that a mark stands for. */
  readonly markOf: ReadonlyMap<number, Mark>;
  readonly arrows: readonly Arrow[];
  readonly stubs: readonly Stub[];
  readonly bars: readonly Bar[];
  readonly spans: readonly SpanBar[];
  readonly bands: readonly ValueBand[];
  readonly clocks?: ShownClocks;
  /** The clock of its marks. Without it, as in a lesson, the marks that are drawn are counted. */
  readonly eventClock?: EventClock;
  /** With `eventClock`: all nodes of the session in natural order. A clock may have entries of removed ones. */
  readonly allNodes?: readonly NodeId[];
  /** With `eventClock`: the diagram clock of a node at a time, also where its latest mark is hidden. Null after a gap. */
  readonly diagramClockAt?: (node: NodeId, at: TimeMs) => VectorClock | null;
  /** With `eventClock`: whether `a` happened before `b` by all recorded messages, or is `b`. */
  readonly trulyLeadsTo?: (a: Mark, b: Mark) => boolean;
  /** Under "versions": the version vector, tag, timestamp, or term and index of each value that has one, by `versionIdOf`. */
  readonly numbers?: ReadonlyMap<string, string>;
  readonly roles: readonly RoleBand[];
  readonly faults: readonly DrawnFault[];
  readonly breaches: readonly Breach[];
  readonly columns: readonly Column[];
  /** Whether the history has more of this story before its first mark, and after its last one. */
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
}
