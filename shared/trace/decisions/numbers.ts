/**
 * The numbers that a node compares when a message arrives: a version vector, a tag, or a term and an index. Each kind of
 * node reads them from recorded values. What is shown at a moment does not depend on later events.
 */
import type { Key, TimeMs } from "../../ids.ts";
import type { Content } from "../keys/versions.ts";

/** One thing that a message carries, such as a version or a log entry. */
export interface Carried {
  /** "{node-1: 2}", "term 3, index 5". Null when the recording does not tell them. */
  readonly numbers: string | null;
  /** Absent for numbers that belong to no value, such as those of a request for votes. */
  readonly content?: Content;
  /** The key of that content, where the message names none or another. */
  readonly key?: string;
  /** The name of its version, which gives it its colour. */
  readonly dot?: string;
}

/** A version at a moment. Null means the end of the event log. */
export interface HeldVersion {
  readonly key: Key;
  /** Its name in `KeyCopies`. */
  readonly dot: string;
  readonly at: TimeMs | null;
}
