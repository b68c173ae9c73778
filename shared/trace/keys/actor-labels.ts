/**
 * Labels for actor names. After a loss of data a node writes under a new actor name with a random suffix, such as
 * `node-2._14apmo2`. People read it as `node-2′`, and the node's next one as `node-2″`, in the order in which the event
 * log first has them. Dots, contexts and events keep the raw names.
 */
import { nodeOf } from "../../clock/dotted.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { NodeId } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import type { Compared } from "../decisions/decision.ts";
import { type EventLog, Following } from "../event-log.ts";

const primes = ["′", "″", "‴"];

/** The actor of a dot, or of an entry of a context. Any other text is returned whole. */
const actorOf = (dot: string): string => dot.replace(/:\d+$/, "");

/** The fields of a detail that have actor names, dots or contexts. */
const actorFields = ["name", "dot", "dots", "context", "versions", "held", "heldHints", "carries"];

const actorsIn = ({ detail }: RecordedEvent): string[] =>
  actorFields
    .map((field): unknown => detail?.[field])
    .flat(2)
    .flatMap((each) => (typeof each === "string" && each.includes("._") ? actorOf(each) : []));

const placesOf = oncePer((eventLog: EventLog) => {
  const byNode = new Map<NodeId, string[]>();
  /** From 0. A response can name an actor before its events arrive; it then gets the next place. */
  const placeOf = (actor: string): number => {
    const node = nodeOf(actor);
    const actors = byNode.get(node) ?? [];
    byNode.set(node, actors);
    return actors.includes(actor) ? actors.indexOf(actor) : actors.push(actor) - 1;
  };
  const read = (event: RecordedEvent) => {
    for (const actor of actorsIn(event)) if (nodeOf(actor) !== actor) placeOf(actor);
  };
  const following = new Following(eventLog, {
    again: () => byNode.clear(),
    earlier(events) {
      const later = [...byNode.values()].flat();
      byNode.clear();
      for (const event of events) read(event);
      for (const actor of later) placeOf(actor);
    },
    later: read,
  });
  return (actor: string): number => {
    following.catchUp();
    return placeOf(actor);
  };
});

/** "node-2′". The id of a node is returned unchanged. After "node-2‴" comes "node-2′4". */
export function actorLabel(eventLog: EventLog, actor: string): string {
  const node = nodeOf(actor);
  if (node === actor || eventLog.lanes.includes(actor as NodeId)) return actor;
  const place = placesOf(eventLog)(actor);
  return `${node}${primes[place] ?? `′${place + 1}`}`;
}

/** "node-2′:108". */
export function dotLabel(eventLog: EventLog, dot: string): string {
  const actor = actorOf(dot);
  return actorLabel(eventLog, actor) + dot.slice(actor.length);
}

/** Labels the actors in a text that has dots or contexts. Only the names of this event log's nodes are changed. */
export function withActorLabels(eventLog: EventLog, text: string): string {
  return text.replaceAll(/[A-Za-z0-9][\w.-]{0,62}\._[0-9a-z]{7}\b/g, (actor) =>
    eventLog.lanes.includes(nodeOf(actor)) ? actorLabel(eventLog, actor) : actor,
  );
}

/** A table for people. `lightcone why --json` prints the table as it was made. */
export function labelledTable<Table extends Compared>(eventLog: EventLog, table: Table): Table {
  const label = (text: string) => withActorLabels(eventLog, text);
  return {
    ...table,
    columns: table.columns.map((column) =>
      "node" in column ? column : { ...column, name: label(column.name) },
    ),
    rows: table.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({ ...cell, text: label(cell.text) })),
    })),
  };
}
