/** What the text diagrams and the web page take of a session's episodes. */
import { badInput } from "../../contract/errors.ts";
import type { PageView, SessionPart } from "../../contract/transfer.ts";
import { accountOf } from "../../explain/episodes/account.ts";
import { type Episodes, summaryId, wholeTitle } from "../../explain/episodes/episodes.ts";
import { episodeSource } from "../../pictures/part/episode.ts";
import { stageRemarks } from "../../report/stage-lines.ts";
import { listed } from "../../text/listed.ts";
import { type EpisodeFormat, episodeFormats, type FormatName } from "./formats.ts";
import { isWholePart } from "./part.ts";
import type { Source } from "./source.ts";
import { wholeSpanOf } from "../../explain/episodes/groups.ts";
import { stepsOf } from "../../trace/demonstration/steps.ts";
import { conditionRemarks, conditionsIn } from "../../trace/conditions.ts";
import { latestCheck } from "../../trace/outline/checks.ts";
import { describeCheck } from "../../trace/words/check.ts";
import { labelledTable } from "../../trace/keys/actor-labels.ts";
import { comparedRemarks } from "../../report/compared-lines.ts";

/** Throws LabError unless episodes can be chosen together with this format and part. */
export function assertTakesEpisodes(format: FormatName, part: SessionPart): asserts format is EpisodeFormat {
  if (!episodeFormats.some((each) => each === format))
    throw badInput(`The format ${format} has events, not episodes: choose ${listed(episodeFormats, "or")}.`);
  if (!isWholePart(part))
    throw badInput("Episodes are taken from the whole recording: choose either episodes or a part.");
}

/** The source for the sequence diagram of one episode. Throws LabError if `ids` has more or fewer. */
export function sourceOfEpisode(episodes: Episodes, warn: Source["warn"], ids = episodes.defaultIds): Source {
  const [episode, ...others] = episodes.withIds(ids);
  if (episode === undefined || others.length > 0)
    throw badInput("A sequence diagram holds one episode: choose exactly one, or export as PDF.");
  const { paragraphs, stages = [], comparison } = accountOf(episodes.inquiry, episode);
  return {
    ...episodeSource(episodes.inquiry, episode),
    name: episode.title,
    causality: episodes.inquiry.causality,
    warn,
    remarks: [
      ...paragraphs,
      ...stageRemarks(stages),
      ...(comparison === undefined
        ? []
        : [...comparedRemarks(labelledTable(episodes.inquiry.eventLog, comparison)), comparison.conclusion]),
      ...episode.notes.map(({ text }) => `Note: ${text}`),
      ...conditionRemarks(conditionsIn(episodes.inquiry.eventLog, wholeSpanOf(episode))),
    ],
  };
}

type PageEpisodes = NonNullable<PageView["episodes"]>;

/** The summary of a demonstration shows all of it. Its numbered steps are in the outline. */
function wholeOf({ outline, inquiry: { eventLog } }: Episodes): PageEpisodes {
  const rows = stepsOf(outline).map(({ row }) => row);
  if (rows.length === 0) return [];
  const { key, isStrong } = (rows.findLast(({ subject }) => subject.key !== null) ?? rows[0]!).subject;
  const subject = { key, isStrong, request: null, span: { from: rows[0]!.at, to: eventLog.last } };
  return [{ title: wholeTitle, notes: [], row: summaryId, events: [], subject }];
}

/** A page opens with the result of the latest check. */
function verdictOf({ outline }: Episodes): PageEpisodes {
  const row = latestCheck(outline);
  if (row === undefined) return [];
  const title = `Checked: ${describeCheck(row.check!).headline}`;
  return [{ title, notes: [], row: row.id, events: [...row.events], subject: row.subject }];
}

export function pageEpisodesOf(episodes: Episodes, ids = episodes.defaultIds): PageEpisodes {
  const chosen = episodes.withIds(ids).map(({ title, notes, example: { id, events, subject } }) => ({
    title,
    notes: notes.map(({ text }) => text),
    row: id,
    events: [...events],
    subject,
  }));
  return [...(ids.includes(summaryId) ? [...verdictOf(episodes), ...wholeOf(episodes)] : []), ...chosen];
}
