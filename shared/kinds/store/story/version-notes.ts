/** The lines that explain the version vectors of a story: a node's new actor name, and the version that a session needs. */
import type { Chosen } from "../../../pictures/story/chosen.ts";
import type { Meaning } from "../../../pictures/story/types.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { actorLabel } from "../../../trace/keys/actor-labels.ts";
import { sessionOfRequest } from "../trace/decisions/sessions.ts";
import { renamingOf } from "../trace/recovery/actor.ts";

function lineOf(eventLog: EventLog, { lead, kind }: Meaning, { until }: Chosen): string | null {
  if (kind === "start") {
    const { actor } = renamingOf(eventLog, lead, until ?? Infinity)?.renamed ?? {};
    return actor === undefined ? null : `now writes as ${actorLabel(eventLog, actor)}`;
  }
  const session = sessionOfRequest(eventLog, lead);
  return session && `session ${session}`;
}

export function withVersionNote(eventLog: EventLog, meaning: Meaning, chosen: Chosen): Meaning {
  const line = chosen.clocks === "versions" ? lineOf(eventLog, meaning, chosen) : null;
  if (line === null) return meaning;
  return { ...meaning, note: meaning.note === undefined ? line : `${meaning.note}\n${line}` };
}
