/** What a kind of node adds to the lanes of the timeline. kinds/lanes.ts lists the readers. */
import type { NodeId, TimeMs } from "../ids.ts";
import type { RecordedEvent } from "./event.ts";
import type { History } from "./history.ts";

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

/** Every reader is asked in every session, and answers only for the events that it knows. */
export interface LaneReader {
  /** The words beside an event's sign; null when its name says enough. */
  label?(event: RecordedEvent): string | null;
  roles?(history: History, node: NodeId): Role[];
  cuts?(history: History): Cut[];
  /** What the node that started at this moment found on its disk, apart from keys. */
  kept?(history: History, node: NodeId, at: TimeMs): string | null;
}
