/** The conditions of listed sessions. A window lists them again and again, so only new events are read. */
import { LabError } from "../../shared/contract/errors.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { conditionEvents, conditionsOf, describeConditions } from "../../shared/trace/conditions.ts";
import type { SessionFile } from "./file.ts";

export class ListedConditions {
  readonly #byPath = new Map<string, { readonly last: number; readonly events: readonly RecordedEvent[] }>();

  /** Empty for a damaged session, which is still listed. Opening it reports the damage. */
  of(file: SessionFile): Pick<SessionInfo, "conditions"> {
    try {
      const known = this.#byPath.get(file.path) ?? { last: 0, events: [] };
      const events = known.events.concat(
        file.last > known.last ? file.ofLab(conditionEvents, known.last) : [],
      );
      this.#byPath.set(file.path, { last: file.last, events });
      const conditions = describeConditions(conditionsOf(events));
      return conditions.length === 0 ? {} : { conditions };
    } catch (error) {
      if (error instanceof LabError) return {};
      throw error;
    }
  }
}
