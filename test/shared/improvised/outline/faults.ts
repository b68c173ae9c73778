/** The rows of faults against the lab's events. */
import type { OutlineRow } from "../../../../shared/trace/outline/types.ts";
import type { Session } from "../session.ts";

/** For each event that must have a row, what the title of a row says that begins with it. */
const titles: Record<string, RegExp> = {
  kill: /killed/,
  pause: /paused/,
  resume: /resumed/,
  stop: /told to stop|could not leave/,
  restart: /restarted/,
  wipe: /wiped/,
  disk: /disk|power/i,
  exited: /crashed/,
  partition: /cut off|partition|blocked|majorities|cannot send/i,
  heal: /healed/,
  link: /→|↔|links/,
  rule: /rule/,
  "end-rule": /rule/,
  "node-added": /added/,
  "node-removed": /removed/,
};

export function* faultProblems({ events, actions }: Session, rows: readonly OutlineRow[]): Generator<string> {
  const faults = rows.filter(({ kind }) => kind === "fault" || kind === "membership");
  const begun = actions[0]!.after;
  let hasRules = false;
  for (const { id, node, name, detail } of events.slice(begun)) {
    if (node !== "lab" || !(name in titles) || detail?.["expected"] === true) continue;
    const healsNothing =
      name === "heal" && detail!["id"] === null && !(hasRules && detail!["rules"] === true);
    hasRules = name === "rule" || (hasRules && name !== "end-rule" && detail!["rules"] !== true);
    if (faults.filter((row) => row.events.includes(id)).length !== (healsNothing ? 0 : 1))
      yield `fault not listed once: ${name} ${id}`;
  }
  for (const { title, events: ids } of faults) {
    const [{ id, name, at, detail }, last] = [events[ids[0]! - 1]!, events[ids.at(-1)! - 1]!];
    const node = (detail?.["node"] ?? "") as string;
    if (id <= begun || !titles[name]?.test(title) || !title.includes(node) || last.at !== at)
      yield `fault invented: ${title}`;
    const next = events[id];
    if (name === "heal" && next?.name === "partition" && next.at === at)
      yield "fault invented: a heal between cuts";
  }
}
