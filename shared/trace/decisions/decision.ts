/**
 * A decision is what a node did in one step, with its reason. Each kind of node reads it from recorded values. Where a
 * recording lacks those values, the step has no decision: a reason is never guessed.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { NodeId } from "../../ids.ts";

/** The numbers that a node compared, as a small table. */
export interface Compared {
  /** "Version vectors of cart" */
  readonly title: string;
  /** A column is a node, or has a name such as "term". */
  readonly columns: readonly ({ readonly node: NodeId } | { readonly name: string })[];
  readonly rows: readonly {
    /** "had", "got". Empty where the value says enough. */
    readonly role: string;
    /** The value that the numbers belong to, which gives the row its colour. */
    readonly value?: string;
    /** The name of that value's version, where two versions may have the same value. */
    readonly dot?: string;
    /** One for each column. A cell is decisive where it is ahead of the other rows. */
    readonly cells: readonly { readonly text: string; readonly isDecisive: boolean }[];
  }[];
}

export interface Decision {
  /** "version-kept-beside", "vote-refused" */
  readonly kind: string;
  /** The event of the step that shows the decision. Its node is the one that decided. */
  readonly event: RecordedEvent;
  /** Follows the node's name: "keeps both". */
  readonly action: string;
  /**
   * A clause without a full stop: "neither version has seen the other". Of a missing answer it says that it has not
   * come, and not that the other node has done nothing.
   */
  readonly reason: string;
  /**
   * Equal in two runs where the same node decides the same about the same thing, for the same reason. It has no times,
   * and no ids of events, messages or requests. It is made of recorded values, because the words shorten them.
   */
  readonly signature: string;
  /** Whether it ends a request, with a quorum that is reached or missed or with a commit, or ends an election. */
  readonly ends?: "request" | "election";
  /** It stands for a choice by hand, whatever else the nodes have decided after that choice. */
  readonly isMain?: true;
  /** The decision with the highest weight stands for its step. Absent means 0. */
  readonly weight?: number;
  readonly compared?: Compared;
}
