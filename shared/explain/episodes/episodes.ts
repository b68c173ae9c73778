/**
 * Episodes: the parts of a session that can have a page in its export. Each row of the outline is one, and so is each
 * group of findings with one cause, and each note of a reader. Pages, slides and the web page are made from one choice.
 *
 * In the default choice, each kind of finding gets one page before any kind gets a second, beginning with violations and
 * lost writes. So one lost write and ten conflicts give pages for the lost write and six conflicts.
 */
import type { Note } from "../../contract/annotations.ts";
import { badInput } from "../../contract/errors.ts";
import type { TimeMs } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import { describeDiskFaults } from "../../faults/describe-disk.ts";
import { harmsDisk } from "../../trace/keys/holdings.ts";
import { isDemonstration } from "../../trace/demonstration/steps.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { subjectOfEvent } from "../../trace/clients/latest-request.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import { reaching, foldedIn } from "../../trace/outline/rows.ts";
import type { Outline, OutlineRow, RowKind } from "../../trace/outline/types.ts";
import { justBefore, noSubject } from "../../trace/search/subject.ts";
import { sentenceOf } from "../../trace/words/sentences.ts";
import { finish, type Work } from "../../work.ts";
import { Inquiry } from "../explanation.ts";
import { describeRow, findGroups, type Group, isUnreceived, isUsersNote, withInnerRows } from "./groups.ts";

export interface Episode extends Group {
  /** That of its row, if it has only one. It stays the same while the session grows. */
  readonly id: string;
  readonly kind: RowKind;
  readonly at: TimeMs;
  /** True if it reports trouble or a change of leader, and no group stands for it. */
  readonly isFinding: boolean;
  /** What the user has written about it. */
  readonly notes: readonly Note[];
}

/** Among the ids of episodes, it stands for the first page. */
export const summaryId = "summary";
/** The summary of a demonstration comes with its whole diagram, under this title. */
export const wholeTitle = "The whole demonstration";
const groupPrefix = "group-";
/** Unless the user chooses, so many episodes follow the first page. A session without findings shows its first requests. */
const pagesMax = { episodes: 7, requests: 5 };
const kindsByImportance: readonly RowKind[] = [
  "violation",
  "loss",
  "conflict",
  "stale read",
  "request",
  "note",
  "membership",
  "leader",
];
/** A note that belongs to no row is drawn with so much time before it. */
const beforeNoteMs = 5_000;

export class Episodes {
  readonly inquiry: Inquiry;
  readonly outline: Outline;
  /** In the order of time, without most rows that are folded into others. */
  readonly all: readonly Episode[];
  /** What is exported unless the user chooses. */
  readonly defaultIds: readonly string[];
  /** The same for the pages of a PDF. It lacks empty diagrams, and what the steps of a demonstration show anyway. */
  readonly pdfIds: readonly string[];
  readonly #notes: readonly Note[];

  /** `groups`: those of the outline, if they have been found already. */
  constructor(
    inquiry: Inquiry,
    notes: readonly Note[],
    outline: Outline,
    groups = finish(findGroups(inquiry, outline.rows)),
  ) {
    this.inquiry = inquiry;
    this.outline = outline;
    const isNote = (row: OutlineRow) => isUsersNote(inquiry.eventLog, row);
    const recorded = outline.rows.filter(isNote).map(({ id, at, title }) => ({ id, at, text: title }));
    this.#notes = [...recorded, ...notes.map((note) => ({ ...note, id: `annotation-${note.id}` }))];
    const rows = outline.rows.filter((row) => !isNote(row));
    const ofRows = this.#ofRows(rows, groups).sort((a, b) => a.at - b.at);
    const ofNotes = this.#notes.map((note) => noteEpisode(inquiry.eventLog, note, rows));
    this.all = [...ofRows, ...ofNotes].sort((a, b) => a.at - b.at);
    const idsAmong = (offered: readonly Episode[]): string[] => {
      const defaults = defaultsOf(inquiry.eventLog, offered, ofNotes, new Set(rows));
      return [summaryId, ...this.all.filter((each) => defaults.includes(each)).map(({ id }) => id)];
    };
    this.defaultIds = idsAmong(ofRows);
    this.pdfIds = idsAmong(
      isDemonstration(outline)
        ? []
        : ofRows.filter(({ example }) => !isUnreceived(inquiry.eventLog, example)),
    );
  }

  /** In the order of time. Throws LabError for an id that the session does not have. */
  withIds(ids: readonly string[]): Episode[] {
    const found = [...new Set(ids)].filter((id) => id !== summaryId).map((id) => this.#withId(id));
    return [...new Set(found)].sort((a, b) => a.at - b.at || this.all.indexOf(a) - this.all.indexOf(b));
  }

  /** The findings that are not among these ids, and the notes for which the default had no room. The most important first. */
  without(ids: readonly string[]): Episode[] {
    const chosen = this.withIds(ids);
    const offered = [...chosen, ...this.withIds(this.defaultIds)];
    const rest = this.all.filter((each) =>
      each.isFinding ? !chosen.includes(each) : each.kind === "note" && addsNote(each, offered),
    );
    return byImportance(rest, new Set(this.outline.rows));
  }

  #withId(id: string): Episode {
    const listed =
      this.all.find((each) => each.id === id) ??
      this.all.find(({ isFinding, rows }) => isFinding && rows.some((row) => groupPrefix + row.id === id));
    if (listed !== undefined) return listed;
    const row = withInnerRows(this.outline.rows).find((each) => each.id === id);
    if (row === undefined)
      throw badInput(`This recording has no episode "${id}": choose a row of its outline.`);
    return this.#ofRow(row, false);
  }

  #ofRows(rows: readonly OutlineRow[], groups: readonly Group[]): Episode[] {
    const alone = new Set(groups.flatMap((group) => (group.rows.length === 1 ? group.rows : [])));
    const requests = withInnerRows(rows).filter(({ kind }) => kind === "request");
    // Raft elects leaders also while all requests go past it.
    const isRaftIdle = requests.length > 0 && !requests.some(({ subject }) => subject.isStrong);
    const isFinding = (row: OutlineRow): boolean => {
      if (row.kind === "leader") return !(row.subject.isStrong && isRaftIdle);
      const isUnderLoad = (row.kind === "conflict" || row.kind === "stale read") && row.rows !== undefined;
      return alone.has(row) || isUnderLoad || row.kind === "violation";
    };
    return [
      ...groups
        .filter((group) => group.rows.length > 1)
        .map((group) =>
          this.#ofGroup({ ...group.rows[0]!, id: groupPrefix + group.rows[0]!.id }, group, true),
        ),
      ...[...new Set([...rows, ...alone])].map((row) => this.#ofRow(row, isFinding(row))),
    ];
  }

  #ofRow(row: OutlineRow, isFinding: boolean): Episode {
    const folded = foldedIn(row);
    const rows = folded?.length ? folded : [row];
    return this.#ofGroup(
      row,
      { title: describeRow(row), rows, example: this.#withEffects(exampleOf(row)) },
      isFinding,
    );
  }

  /** The action of an algorithm has no answer, so it is drawn up to the next one. */
  #withEffects(row: OutlineRow): OutlineRow {
    if (row.status !== "ok" || row.subject.request !== null) return row;
    const next = this.outline.rows.find(({ kind, at }) => kind === "request" && at > row.at);
    return reaching(row, next === undefined ? this.inquiry.eventLog.last : justBefore(next.at));
  }

  #ofGroup({ id, kind, at }: OutlineRow, group: Group, isFinding: boolean): Episode {
    const notes = this.#notes.filter(
      (note) => note.text !== "" && isAbout(this.inquiry.eventLog, note, group.example),
    );
    return { ...group, id, kind, at, isFinding, notes };
  }
}

/** `outline`: that of the whole session, if the event log has only a part. */
export const episodesIn = (
  { eventLog, causality }: Pick<Inquiry, "eventLog" | "causality">,
  notes: readonly Note[],
  outline = outlineOf(eventLog),
): Episodes => new Episodes(new Inquiry(eventLog, causality), notes, outline);

/** The same in steps, because finding the cause of each failed request takes long. */
export function* findEpisodes(
  { eventLog, causality }: Pick<Inquiry, "eventLog" | "causality">,
  notes: readonly Note[],
  outline: Outline,
): Work<Episodes> {
  const inquiry = new Inquiry(eventLog, causality);
  return new Episodes(inquiry, notes, outline, yield* findGroups(inquiry, outline.rows));
}

/** A demonstration makes its point with its last write. */
function exampleOf(row: OutlineRow): OutlineRow {
  const [{ kind }, rows = []] = [row, foldedIn(row)];
  const usual = kind === "demonstration" ? rows.findLast((each) => each.kind === "request") : rows[0];
  return rows.find(({ status }) => status === "failed") ?? usual ?? row;
}

/** A note is about a row if it is on one of its events, or lies in its time and is not on an event of something else. */
function isAbout(eventLog: EventLog, note: Note, { events, subject: { span, key } }: OutlineRow): boolean {
  if (note.event !== undefined && events.includes(note.event)) return true;
  if (span === null || note.at < span.from || note.at > span.to) return false;
  const event = eventLog.event(note.event ?? 0);
  return event === undefined || subjectOfEvent(eventLog, event).key === key;
}

/** A note is drawn with the row of its event or request. A note about a moment is drawn with the last row before it. */
function noteEpisode(eventLog: EventLog, note: Note, rows: readonly OutlineRow[]): Episode {
  const { id, at, text } = note;
  const event = eventLog.event(note.event ?? 0);
  const subject = event === undefined ? noSubject : subjectOfEvent(eventLog, event);
  const hasEvent = (row: OutlineRow) =>
    row.events.includes(event!.id) ||
    (row.kind !== "hand" && subject.request !== null && row.subject.request === subject.request);
  const row = event ? withInnerRows(rows).findLast(hasEvent) : rows.findLast((each) => each.at < at);
  const own: OutlineRow = {
    id,
    at,
    kind: "note",
    title: event === undefined ? "this moment" : sentenceOf(event, eventLog).replace(/\.$/, ""),
    subject: { ...subject, span: { from: Math.max(eventLog.first, at - beforeNoteMs), to: at } },
    events: event === undefined || event.node === labLane ? [] : [event.id],
  };
  const example =
    row === undefined ? own : reaching(foldedIn(row)?.findLast((each) => each.at <= at) ?? row, at);
  const place = event === undefined && row !== undefined ? "after" : "on";
  const title = `${text === "" ? "Bookmark" : "Note"} ${place} ${example.title}`;
  const notes = text === "" ? [] : [note];
  return { id, at, kind: "note", title, rows: [example], example, isFinding: false, notes };
}

const addsNote = ({ notes }: Episode, others: readonly Episode[]): boolean =>
  notes.some((note) => !others.some((other) => other.notes.includes(note)));

/**
 * The kinds take turns. Within a kind, those with a note come first, then those that no load has caused, and then the
 * largest. `top`: the rows of the outline that are not folded into others.
 */
function byImportance(episodes: readonly Episode[], top: ReadonlySet<OutlineRow>): Episode[] {
  const sorted = episodes.toSorted(
    (a, b) =>
      kindsByImportance.indexOf(a.kind) - kindsByImportance.indexOf(b.kind) ||
      b.notes.length - a.notes.length ||
      Number(top.has(b.example)) - Number(top.has(a.example)) ||
      b.rows.length - a.rows.length,
  );
  return inTurns(sorted, ({ kind }) => kind);
}

/** The first of each sort, then the second of each, and so on. */
function inTurns(episodes: readonly Episode[], sortOf: (episode: Episode) => unknown): Episode[] {
  const bySort = Map.groupBy(episodes, sortOf);
  const turnOf = (episode: Episode) => bySort.get(sortOf(episode))!.indexOf(episode);
  return episodes.toSorted((a, b) => turnOf(a) - turnOf(b));
}

/** Whether the event wipes, damages or replaces a disk, or makes it fail. */
function isDiskFault(event: RecordedEvent | undefined): boolean {
  if (event === undefined) return false;
  return isLab(event, "wipe") || harmsDisk(event) || describeDiskFaults(detailOf(event, "disk")).length > 0;
}

/** Without findings, the faults of disks get pages, and then healthy requests get those that are left. */
function uneventfulOf(eventLog: EventLog, ofRows: readonly Episode[]): Episode[] {
  const disks = ofRows.filter(
    ({ kind, example }) => kind === "fault" && example.events.some((id) => isDiskFault(eventLog.event(id))),
  );
  const requests = ofRows.filter(({ kind }) => ["request", "load", "demonstration", "task"].includes(kind));
  return [...disks, ...(requests.length > 0 ? requests : ofRows).slice(0, pagesMax.requests)];
}

/** A note about another episode is on the page of that one. */
function defaultsOf(
  eventLog: EventLog,
  ofRows: readonly Episode[],
  ofNotes: readonly Episode[],
  top: ReadonlySet<OutlineRow>,
): Episode[] {
  const findings = ofRows.filter(({ isFinding }) => isFinding);
  const members = ofRows.filter(({ kind }) => kind === "membership");
  const joinsAndLeaves = inTurns(members, ({ example }) => eventLog.event(example.events[0]!)?.name);
  const main = [...new Set([...joinsAndLeaves, ...findings])];
  const notes = ofNotes.filter((note) => addsNote(note, main));
  const chosen = new Set(byImportance([...main, ...notes], top));
  for (const episode of findings.length > 0 ? [] : uneventfulOf(eventLog, ofRows)) {
    const replaced = notes.filter((note) => chosen.has(note) && !addsNote(note, [episode]));
    if (chosen.size - replaced.length >= pagesMax.episodes) continue;
    for (const note of replaced) chosen.delete(note);
    chosen.add(episode);
  }
  return [...chosen].slice(0, pagesMax.episodes);
}
