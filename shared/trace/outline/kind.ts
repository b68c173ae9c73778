/** What one kind of node brings to the outline. ../../kinds/outliners.ts picks the session's. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Changes } from "./changes.ts";
import type { Facts } from "./facts.ts";
import type { Faults } from "./faults.ts";
import type { Findings } from "./findings.ts";
import type { Journal } from "./journal.ts";
import type { Margins } from "./margins.ts";
import type { Requests } from "./requests.ts";
import type { Rows } from "./rows.ts";
import type { RequestReader } from "./types.ts";
import type { HandMode } from "./hand-mode.ts";
import type { FaultStream } from "./fault-stream.ts";

export interface Parts {
  /** The lab's first event. An import has none. */
  readonly cluster: RecordedEvent | undefined;
  readonly journal: Journal;
  readonly hand: HandMode;
  readonly rows: Rows;
  readonly requests: Requests;
  readonly faults: Faults;
  readonly stream: FaultStream;
  readonly findings: Findings;
  readonly changes: Changes;
  readonly margins: Margins;
  readonly facts: Facts;
}

/** Takes events in the order of time, and keeps all its state in the journal. */
export interface Watcher {
  take(event: RecordedEvent): void;
  /** Called with each whole second that has an event, before that event. */
  pass?(now: TimeMs): void;
}

export interface Outliner extends RequestReader {
  /** Watchers get the events of the lab, those of requests, and those with these names. */
  readonly names: ReadonlySet<string>;
  /** True when its watchers judge each read, so that finding no stale one means something. */
  readonly findsStaleReads?: true;
  readonly watchers: (parts: Parts) => Watcher[];
}
