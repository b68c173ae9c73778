/** The picture of an added slide of the Raft logs: the members of each group, with their roles, terms and entries. */
import type { AddedPicture, Detach } from "../../../../pictures/slides/added/picture.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import { truncated } from "../../../../text/phrases.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { modelAt, type SessionModel } from "../../../../trace/state/model.ts";
import { columnsOf, groupsFrom, votersFirst } from "../../pictures/raft/cells.ts";
import { describeGroup, describeLog, describeMarked, describeRole } from "../../pictures/raft/describe.ts";
import { describeRange, type RaftGroup } from "../../trace/raft/groups.ts";
import { writeOfEntry } from "../../trace/raft/logged.ts";
import type { MarkedEntry } from "../../trace/raft/marked.ts";
import { type RaftMember, termAt } from "../../trace/raft/state.ts";
import { drawGroups, type DrawnGroup } from "./draw-groups.ts";
import { damaged, panelsOf, unlessIn } from "./parts.ts";
import { raftDetailsSchema } from "./raft-details.ts";

/** No slide has room for more columns, or for longer values. */
const [columnsMax, valueLengthMax] = [40, 80];

const cellName = (group: RaftGroup, member: RaftMember, index: number): string =>
  `${group.number} ${termAt(member, index)} ${index}`;

function recordedValue(eventLog: EventLog, { newest }: RaftMember, index: number): string | null {
  const entry = newest.find((each) => each.index === index);
  const write = entry && writeOfEntry(eventLog, eventLog.event(entry.event), index);
  return write ? (write.value ?? write.op) : null;
}

/** The cells show values without their keys, so the slide keeps just these values. */
export const detachRaft: Detach = (eventLog, slide) => {
  const { data: details } = raftDetailsSchema.safeParse(slide.details);
  if (details?.hasValues !== true || details.values !== undefined) return {};
  const values: Record<string, string> = {};
  for (const group of groupsFrom(modelAt(eventLog, slide.at), details.group)) {
    const marked = group.number === details.group ? details.marked.map(({ index }) => index) : [];
    for (const index of columnsOf(group.members, columnsMax, marked).filter((each) => each !== null))
      for (const member of group.members) {
        const value = recordedValue(eventLog, member, index);
        if (value !== null) values[cellName(group, member, index)] = truncated(value, valueLengthMax);
      }
  }
  return { details: { ...details, values } };
};

export const raftPicture: AddedPicture = (eventLog, slide) => {
  const { data: details } = raftDetailsSchema.safeParse(slide.details);
  if (details === undefined) return damaged;
  const model = modelAt(eventLog, slide.at);
  const groups = groupsFrom(model, details.group).map((group) =>
    drawnGroup(model, group, group.number === details.group ? details.marked : []),
  );
  if (groups.length === 0) return "The Raft logs cannot be drawn: this recording has none at that moment.";
  const valueOf = (member: RaftMember, index: number): string | null => {
    if (details.values === undefined)
      return details.hasValues ? recordedValue(eventLog, member, index) : null;
    const { group } = groups.find(({ rows }) => rows.some((row) => row.member === member))!;
    return details.values[cellName(group, member, index)] ?? null;
  };
  const description = groups.flatMap(({ sentences, rows }) => [
    ...sentences,
    ...rows.map(
      ({ member, role }) => `${member.node}: ${role}, term ${member.term}. ${describeLog(member)}.`,
    ),
  ]);
  const drawn = groups.map(({ sentences: [fact, rest], ...group }): DrawnGroup => ({
    ...group,
    sentences: [unlessIn(slide.caption, fact), rest],
  }));
  return panelsOf(["The Raft logs.", ...description], (builder) =>
    drawGroups(builder, drawn, { valueOf, toneOf: (node) => nodeTone(node, eventLog.lanes) }),
  );
};

function drawnGroup(
  { raft, nodes }: SessionModel,
  group: RaftGroup,
  marked: readonly MarkedEntry[],
): DrawnGroup {
  const name =
    raft.splits.length === 0 ? "" : `Group ${group.number}, ${describeRange(raft, group.number)}: `;
  const violations = group.members.flatMap(({ node, violation }) =>
    violation === null ? [] : `${node} detected an invariant violation.`,
  );
  const rows = votersFirst(group).map((member) => {
    const { status } = nodes.get(member.node)!;
    const isRunning = status === "running";
    return { member, isRunning, role: isRunning ? describeRole(member, group) : status };
  });
  const rest = [...violations, describeMarked(group, marked)].join(" ");
  return { group, marked, rows, sentences: [name + describeGroup(group, raft.isManual), rest] };
}
