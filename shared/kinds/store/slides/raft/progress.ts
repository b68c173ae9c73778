/** How a Raft group got on since a lesson began: its leaders one after the other, and what its clients were told. */
import { middleOf, targetOf } from "../../../../pictures/drawing/shapes.ts";
import { nodesLabel } from "../../../../trace/faults/labels.ts";
import { isReply, isRequest, requestOf } from "../../../../trace/clients/requests.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import { outcomeLabel } from "../../../../pictures/story/labels.ts";
import { duration } from "../../../../text/time.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { roleSpans } from "../../trace/raft/role-spans.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import type { RaftBuilder } from "./builder.ts";

interface Chip {
  /** Its words, and ever shorter ones. An empty one leaves the chip out. */
  readonly forms: readonly [string, ...string[]];
  readonly tone: string;
  readonly event: number | undefined;
}

export interface ChipRow {
  readonly name: string;
  readonly chips: readonly Chip[];
}

const nobody: Chip = { forms: ["no leader", ""], tone: "value-old", event: undefined };

export function leadersOf({ eventLog, start }: Shot): ChipRow {
  const reigns = eventLog.lanes
    .flatMap((node) => roleSpans(eventLog, node).spans.map((span) => ({ ...span, node })))
    .filter(({ group, role, to }) => group === 0 && role === "leader" && (to ?? Infinity) > start.at)
    .sort((a, b) => a.from - b.from);
  const chips = reigns.flatMap(({ node, term, from, to }, place): Chip[] => {
    const elected = eventLog
      .lane(node)
      .find((event) => event.at === from && detailOf(event, "raft-role").role === "leader");
    const forms = [`${node}, term ${term}`, `${node}, ${term}`] as const;
    const own = { forms, tone: nodeTone(node, eventLog.lanes), event: elected?.id };
    return to !== null && to < (reigns[place + 1]?.from ?? Infinity) ? [own, nobody] : [own];
  });
  return { name: reigns.length > 1 ? "leaders" : "leader", chips: chips.length === 0 ? [nobody] : chips };
}

/** Requests with the same outcome are one chip. */
export function clientsOf({ eventLog, start }: Shot): ChipRow {
  const replies = new Map(eventLog.all.filter(isReply).map((reply) => [requestOf(reply), reply]));
  const requests = eventLog.all
    .filter((event) => isRequest(event) && event.name === "request" && timeOrder(start, event) <= 0)
    .map((asked) => {
      const reply = replies.get(requestOf(asked));
      return { asked, reply, outcome: reply === undefined ? "waiting" : outcomeLabel(reply) };
    });
  const alike = Map.groupBy(requests, ({ asked, outcome }) => `${asked.op} ${outcome}`);
  const chips = Array.from(alike.values(), (all): Chip => {
    const { asked, reply, outcome } = all.at(-1)!;
    const verb = asked.op === "get" ? "read" : "write";
    const what = all.length === 1 ? verb : `${all.length} ${verb}s`;
    const where = `${what} at ${nodesLabel([...new Set(all.map((each) => each.asked.node))])}: ${outcome}`;
    const took = reply === undefined || all.length > 1 ? "" : ` after ${duration(reply.at - asked.at)}`;
    const tone = reply === undefined ? "value-old" : fieldOf(reply, "ok") === true ? "value-1" : "danger";
    return { forms: [where + took, where, `${what}: ${outcome}`], tone, event: (reply ?? asked).id };
  });
  const failed = eventLog.lab.find(
    (act) => detailOf(act, "request-failed").error === "unreachable" && timeOrder(start, act) <= 0,
  );
  if (failed !== undefined) {
    const words = (requests.at(-1)?.asked.at ?? Infinity) <= failed.at ? "then fails" : "fails";
    chips.push({
      forms: [`${words}: ${fieldOf(failed, "node")} is down`, words],
      tone: "danger",
      event: undefined,
    });
  }
  return { name: "client", chips };
}

export const chipRowHeight = 54;
const gap = 8;

/** Where even the shortest words do not fit, the row keeps its end. Returns its right edge. */
export function drawChips(builder: RaftBuilder, { name, chips }: ChipRow, y: number): number {
  if (chips.length === 0) return builder.margin;
  const nameFont = builder.font(23, 500);
  builder.write({ text: name, font: nameFont, fill: "text-3" }, [builder.margin, y]);
  let left = builder.margin + builder.measure("leaders", nameFont) + 14;
  const [font, padding] = [builder.font(26, 650), builder.isNarrow ? 8 : 20];
  const widthOf = (text: string) => builder.measure(text, font) + 2 * padding;
  const levels = [0, 1, 2].map((level) =>
    chips
      .map((chip) => ({ ...chip, text: chip.forms[level] ?? chip.forms.at(-1)! }))
      .filter(({ text }) => text !== ""),
  );
  const ends = levels.at(-1)!.map((_, from, all) => [{ ...nobody, text: "…" }, ...all.slice(from + 1)]);
  const fitting = [...levels, ...ends].find(
    (row) =>
      left + row.reduce((sum, { text }) => sum + widthOf(text) + gap, -gap) <= builder.width - builder.margin,
  );
  for (const { text, tone, event } of fitting ?? []) {
    const box = { left, right: left + widthOf(text), top: y - 22, bottom: y + 22 };
    const target = event !== undefined && { target: targetOf(event) };
    builder.marks.push({ kind: "box", box, radius: 8, fill: `${tone}-soft`, ...target });
    builder.write({ text, font, fill: tone.startsWith("node") ? "text" : tone }, middleOf(box), {
      align: "centre",
      event,
    });
    left = box.right + gap;
  }
  return left;
}
