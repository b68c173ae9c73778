/** The states of a member as another node saw them, from its "member" events. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { listed } from "../../../../text/listed.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";
import { detailOf } from "../../../../events/typed.ts";

export const isBelief = (event: RecordedEvent, about: string) =>
  event.name === "member" && event.type === "local" && detailOf(event, "member").about === about;
export const statusOf = (event: RecordedEvent) => detailOf(event, "member").status ?? "";

export const judgeSameView: Judge<"same-view"> = ({ node, about, statuses, after }, subject) => {
  const label = `after ${listed(after)} ${node} sees ${about} go through the same: ${statuses.join(", ")}`;
  const turns = subject.allLabelled(after);
  if ("found" in turns) return result(label, turns.verdict, turns.found);
  const proof: RecordedEvent[] = [];
  for (const [index, turn] of turns.entries()) {
    const end = turns[index + 1];
    const seen = subject.inTime.filter(
      (event) =>
        event.node === node &&
        isBelief(event, about) &&
        timeOrder(event, turn) > 0 &&
        (end === undefined || timeOrder(event, end) < 0),
    );
    const first = seen.slice(0, statuses.length);
    const isAlike = first.every((event, place) => statusOf(event) === statuses[place]);
    if (isAlike && first.length === statuses.length) {
      proof.push(...first);
      continue;
    }
    const found = `After ${after[index]} ${node} saw ${about} ${first.length === 0 ? "as before" : first.map(statusOf).join(", ")}.`;
    const isCutShort = isAlike && end === undefined;
    return result(
      label,
      isCutShort ? "unknown" : "violated",
      isCutShort ? `${found} Then the run ended.` : found,
      first,
    );
  }
  return result(label, "holds", `It was the same ${turns.length} times.`, proof);
};

export const judgeSettled: Judge<"settled"> = (_, subject) => {
  const { running } = subject;
  const label = "at the end every running node sees the running ones alive, and no others";
  if (running.length === 0) return result(label, "unknown", "No node was running at the end.");
  const nodes = running.map((view) => view.node);
  for (const { node, members } of running) {
    const alive = new Set(members.flatMap((member) => (member.status === "alive" ? [member.node] : [])));
    const other = nodes.find((one) => !alive.has(one)) ?? [...alive].find((one) => !nodes.includes(one));
    if (other === undefined) continue;
    const status = members.find((member) => member.node === other)?.status ?? "not known at all";
    const last = subject.inTime.findLast((event) => event.node === node && isBelief(event, other));
    const is = nodes.includes(other) ? "runs" : "does not run";
    const found = `For ${node}, ${other} is ${status}, but ${other} ${is}.`;
    return result(label, "violated", found, last === undefined ? [] : [last]);
  }
  return result(label, "holds", `${listed(nodes)} agree.`);
};
