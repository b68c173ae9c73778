/** The space-time diagram of a lesson: its options become the script of a diagram. */
import type { Key, RequestId } from "../../../ids.ts";
import { styleOf } from "../../../kinds/stories.ts";
import { matches } from "../../../scenario/match.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { DiagramOptions } from "../../../scenario/schema/pictures/diagram.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isRequest, requestOf } from "../../../trace/clients/requests.ts";
import { detailOf } from "../../../events/typed.ts";
import { Diagram } from "./diagram.ts";
import { filledIn } from "./fill-in.ts";
import type { Script, TableScript } from "./script.ts";
import { unawaitedSends } from "./unawaited.ts";
import type { Shot } from "../shot.ts";
import type { Figure } from "../types.ts";

const tones = {
  green: "value-1",
  orange: "value-2",
  blue: "value-3",
  purple: "value-4",
  teal: "value-5",
  yellow: "value-6",
  red: "danger",
  grey: "value-old",
} as const;

export const diagramOf = (options: DiagramOptions, shot: Shot): Figure =>
  new Diagram(shot.eventLog, scriptOf(options, shot));

export function scriptOf(options: DiagramOptions, shot: Shot): Script {
  const { eventLog, whole, scenario, look } = shot;
  const one = (name = "") => shot.labelled(name);
  const all = (names: readonly string[] = []): RecordedEvent[] => names.flatMap((name) => one(name) ?? []);
  const longer = eventLog.all.length > whole.all.length ? eventLog : whole;
  const from = one(options.from) ?? shot.start;
  const firstKey = whole.all.find((event) => isRequest(event) && timeOrder(from, event) <= 0)?.key;
  const matching = (wanted: DiagramOptions["hide"] = []) =>
    wanted.flatMap((match) => {
      const found = longer.all.filter((event) => matches(event, match));
      return match.nth === undefined ? found : found.slice(match.nth - 1, match.nth);
    });
  const said = Object.entries(options.say ?? {}).flatMap(([name, text]) =>
    all([name]).map((event) => [event.id, filledIn(text, event, shot)] as const),
  );
  const also = matching(options.also);
  const named = new Set([...all(Object.keys(scenario.label)), ...also].map(({ message }) => message));
  const unawaited = unawaitedSends(longer).filter(({ message }) => !named.has(message));
  return {
    whole,
    from,
    look,
    keys: (options.keys as Key[] | undefined) ?? (firstKey === undefined ? [] : [firstKey]),
    lanes: options.lanes?.map((node) => ({ name: node, nodes: [node] })),
    hidden: [...matching(options.hide), ...unawaited],
    also,
    only: options.only && all(options.only),
    drawsCauses: true,
    words: options.words ?? scenario.picture?.diagram?.words ?? {},
    said: new Map(said),
    clients: options.clients === true ? clientsOf(scenario, longer) : undefined,
    hasTombstones: scenario.cluster.replication?.tombstones,
    labelTones: new Map(
      Object.entries(options.colours ?? {}).map(([label, colour]) => [label, tones[colour]]),
    ),
    hasRoles: options.roles,
    states: options.states,
    clocks: options.clocks,
    table: options.table && tableOf(options.table, shot),
    hasVersions: options.versions,
    cone: one(options.cone),
    concurrent: all(options.concurrent),
    next: all(options.next),
    cut: options.cut && all(options.cut),
  };
}

/** Undefined when the run lacks one of its events. */
function tableOf(table: NonNullable<DiagramOptions["table"]>, shot: Shot): TableScript | undefined {
  const of = (kind: TableScript["kind"], labels: readonly string[], names: readonly string[] = []) => {
    const events = labels.flatMap((label) => shot.labelled(label) ?? []);
    return events.length < labels.length ? undefined : { kind, events, names };
  };
  if ("clock" in table) return of("clock", [table.clock]);
  if ("question" in table) return of("question", [table.question]);
  if ("compare" in table) return of("compare", table.compare, table.compare);
  return of("decision", [table.decision], table.rows);
}

/**
 * The client of each request. Nodes do not know their clients' names, so the names are taken from the scenario. An action
 * gets the first request after the beginning of its step that fits it, and that no other action has.
 */
export function clientsOf({ steps }: Scenario, eventLog: EventLog): ReadonlyMap<RequestId, string> {
  const requests = eventLog.all.filter(isRequest).sort(timeOrder);
  const { look, clientOf } = styleOf(eventLog);
  if (look.clientsAtNodes && clientOf !== undefined)
    return new Map(requests.map((event) => [requestOf(event)!, clientOf(event)]));
  const clients = new Map<RequestId, string>();
  for (const began of eventLog.lab.filter(({ name }) => name === "step")) {
    const step = steps[detailOf(began, "step").number! - 1];
    if (step === undefined) continue;
    for (const { name, value } of Array.from({ length: step.repeat?.times ?? 1 }, () => step.do).flat()) {
      if (name !== "put" && name !== "get" && name !== "delete") continue;
      const request = requests.find(
        (event) =>
          timeOrder(began, event) < 0 &&
          event.node === value.node &&
          event.op === name &&
          event.key === value.key &&
          !clients.has(requestOf(event)!),
      );
      if (request !== undefined) clients.set(requestOf(request)!, value.client ?? "client");
    }
  }
  return clients;
}
