/** What every painter of the timeline gets: the pen, the layout and the scene. */
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import type { EventTones } from "../../../shared/pictures/story/event-tones.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { EventClock } from "../../../shared/trace/diagram/names.ts";
import type { BeliefIndex } from "../belief-index.ts";
import type { Stretch } from "../flags.ts";
import type { Row } from "../lanes/layout.ts";
import type { Tick } from "../navigation/ticks.ts";
import type { Scene } from "../scene.ts";
import type { EngineInput, TimelineSelection } from "../types.ts";
import type { Pen } from "./canvas.ts";
import type { Unread } from "./paint-unread.ts";

export interface LaneEnd {
  readonly row: Row;
  readonly x: number;
}

export interface Picture extends Pen, Stretch {
  readonly scene: Scene;
  readonly beliefs: BeliefIndex;
  readonly ticks: readonly Tick[];
  readonly unread: Unread;
  /** The ends of the lanes in px, while events after the cursor are hidden. Otherwise null. */
  readonly ends: readonly LaneEnd[] | null;
  readonly selection: TimelineSelection | null;
  readonly lanes: readonly NodeId[];
  readonly halts: EngineInput["halts"];
  readonly followed: EventTones | null;
  /** True when only the causal past of one node is shown. */
  readonly isPerspective: boolean;
  /** True at the finest level of detail, which has all clocks and all beliefs. */
  readonly isWhole: boolean;
  /** The clock that `countedOf` gives, in a session that has the two event clocks. */
  readonly eventClock: EventClock | null;
  /** The moment from which clocks are counted, if a person has set one. */
  readonly clocksFrom: TimeMs | null;
  readonly countedOf: (event: RecordedEvent) => VectorClock | null;
}
