/** What the model of availability says about killing or removing a node of the running cluster. */
import { asNodeId } from "../../../shared/ids.ts";
import {
  type Availability,
  availabilityAt,
} from "../../../shared/kinds/store/trace/availability/availability.ts";
import { describeNeed, describeRemoval } from "../../../shared/kinds/store/trace/availability/words.ts";
import { choiceMoment } from "../../base/demonstration.ts";
import { modelIn } from "../../base/present.ts";
import { labStore } from "../../base/store.ts";

/** Null while the window shows another session. */
function availabilityNow(): Availability | null {
  const state = labStore.getState();
  const isOfLab = state.lab?.session.id === state.session;
  return isOfLab ? availabilityAt(state.eventLog, modelIn(state, choiceMoment(state))) : null;
}

export function needOf(node: string): string | null {
  const availability = availabilityNow();
  return availability && describeNeed(availability, asNodeId(node));
}

export function removalWarning(node: string): string | null {
  const availability = availabilityNow();
  return availability && describeRemoval(availability, asNodeId(node));
}
