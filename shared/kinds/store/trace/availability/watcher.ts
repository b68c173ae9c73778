/**
 * The margin while an outline is folded: how many more nodes may fail before some key cannot be read or written through
 * any node (./margin.ts). It is the smallest one of all ranges of the ring, and of all Raft groups once they are formed.
 *
 * The watcher needs the lab's events, and those in `marginNames`. It folds them as the views do, into a state that it
 * replaces in the journal, and ignores requests. `margin` works nothing out until it is called, and returns the same
 * result until the situation changes. A new situation costs some milliseconds, so call it once a second or once a phase, and
 * not for each event. It may be called in `pass`. It returns null before the cluster has a node.
 */
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { labNotes } from "../../../../events/names.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { type CommonState, emptyCommonState, foldCommon } from "../../../../trace/state/fold.ts";
import { emptyRoutingState, foldRouting, type RoutingState } from "../fold.ts";
import { availabilityIn } from "./availability.ts";
import type { Margin } from "./margin.ts";
import { overloadedIn, situationOf } from "./situation.ts";

export const marginNames: ReadonlySet<string> = new Set([
  "start",
  "stop",
  "present",
  "member",
  "move",
  "queue",
  ...["charter", "log", "role", "append", "violation"].map((name) => `raft-${name}`),
]);

/** These are frequent, and change nothing that requests depend on. */
const ignoredOfLab: ReadonlySet<string> = new Set([...labNotes, "effect", "note"]);

function matters(event: RecordedEvent): boolean {
  const { node, name, type } = event;
  if (node === labLane) return !ignoredOfLab.has(name);
  if (name === "raft-append") return detailOf(event, name).members !== undefined;
  return type === "local" && marginNames.has(name);
}

type State = CommonState & RoutingState;

export interface MarginWatcher extends Watcher {
  margin(): Margin | null;
}

export function marginWatcher({ journal, stream }: Pick<Parts, "journal" | "stream">): MarginWatcher {
  const state = journal.cell<State>({ ...emptyCommonState(), ...emptyRoutingState() });
  const now = journal.cell(0);
  let last:
    | { readonly state: State; readonly overloaded: string; readonly margin: Margin | null }
    | undefined;
  return {
    take(event) {
      if (!matters(event)) return;
      const before = state.value;
      const next: State = {
        ...before,
        nodes: new Map(before.nodes),
        beliefs: new Map(before.beliefs),
        links: event.node === labLane ? new Map(before.links) : before.links,
        moves: new Map(before.moves),
        keys: new Map(),
      };
      foldCommon(next, event);
      foldRouting(next, event);
      state.value = next;
      now.value = event.at;
    },
    pass(at) {
      now.value = at;
    },
    margin() {
      const observed = { ...state.value, at: now.value };
      const overloaded = overloadedIn(observed).join();
      if (last?.state === state.value && last.overloaded === overloaded) return last.margin;
      const situation = observed.nodes.size === 0 ? null : situationOf(observed, stream.model.open);
      last = { state: state.value, overloaded, margin: situation && availabilityIn(situation).margin };
      return last.margin;
    },
  };
}
