/** The state of a link or a process at a moment, replayed from the first event. */
import { type Json, labLane, type RecordedEvent } from "../../events/event.ts";
import { inTimeOrder, type Recording } from "./recording.ts";

const listIn = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** Each event that may have changed something, with the state from then on. */
type Changes<State> = readonly (readonly [RecordedEvent, State])[];

/** Whether the state was as wanted at one event, and stayed so until another. */
export function lasts<State>(
  changes: Changes<State>,
  isWanted: (state: State) => boolean,
  from: RecordedEvent,
  to: RecordedEvent,
): boolean {
  const first = changes.findLastIndex(([event]) => inTimeOrder(event, from) <= 0);
  return (
    first >= 0 &&
    inTimeOrder(from, to) <= 0 &&
    changes
      .slice(first)
      .every(([event, state], index) => isWanted(state) || (index > 0 && inTimeOrder(event, to) >= 0))
  );
}

/** The state of a link is the ids of the events that keep it blocked. */
export function changesOfLink({ lab }: Recording, from: string, to: string): Changes<number[]> {
  let [partition, alone]: (number | null)[] = [null, null];
  return lab.map((event) => {
    const { id, name, detail = {} } = event;
    if (name === "partition") partition = listIn(detail["cut"]).includes(`${from}>${to}`) ? id : null;
    else if (name === "link" && detail["from"] === from && detail["to"] === to) {
      const isBlocked = (detail["settings"] as { blocked?: Json } | undefined)?.blocked === true;
      [partition, alone] = isBlocked ? [partition, id] : [null, null];
    } else if (name === "heal" && partition !== null) [partition, alone] = [null, null];
    else if (name === "node-removed" && (detail["node"] === from || detail["node"] === to))
      [partition, alone] = [null, null];
    return [event, [partition ?? [], alone ?? []].flat()];
  });
}

type Status = "running" | "paused" | "down";

const afterAct: ReadonlyMap<string, Status> = new Map([
  ["kill", "down"],
  ["crash", "down"],
  ["exited", "down"],
  ["node-removed", "down"],
  ["pause", "paused"],
  ["resume", "running"],
  ["node-started", "running"],
  ["connected", "running"],
]);

export function changesOfProcess({ lab, lanes }: Recording, node: string): Changes<Status> {
  // The "start" of a restarted program or server is its spawn. It runs once the lab reports it ready.
  const features = listIn(lab.find(({ name }) => name === "cluster")?.detail?.["features"]);
  const restart = lab.find(({ name, detail }) => name === "restart" && detail?.["node"] === node);
  const isSpawn = (start: RecordedEvent) =>
    (features.includes("program") || features.includes("system")) &&
    restart !== undefined &&
    inTimeOrder(restart, start) < 0;
  const own = (lanes.get(node) ?? []).filter(
    (event) => event.type === "local" && (event.name === "start" ? !isSpawn(event) : event.name === "stop"),
  );
  const acts = lab.filter(({ name, detail }) => detail?.["node"] === node && afterAct.has(name));
  return [...own, ...acts]
    .sort(inTimeOrder)
    .map((event) => [
      event,
      event.node === labLane ? afterAct.get(event.name)! : event.name === "start" ? "running" : "down",
    ]);
}
