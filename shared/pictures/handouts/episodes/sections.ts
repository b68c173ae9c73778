/** The sections that the pages and the slides of a session share: its summary, and the words and diagram of an episode. */
import { type Account, accountOf, describeMoment } from "../../../explain/episodes/account.ts";
import type { Episode, Episodes } from "../../../explain/episodes/episodes.ts";
import { actsOf, describeCounts } from "../../../explain/episodes/summary.ts";
import type { Inquiry } from "../../../explain/explanation.ts";
import { counted } from "../../../explain/steps/words.ts";
import { truncated } from "../../../text/phrases.ts";
import { scaled } from "../../drawing/shapes.ts";
import { episodeSource } from "../../part/episode.ts";
import { diagramOf } from "../diagram/diagram.ts";
import { pixelsPerCm } from "../diagram/sizes.ts";
import type { Block, Column } from "./column.ts";

/** A session, and what its user has chosen of it. */
export interface Choice {
  readonly title: string;
  readonly episodes: Episodes;
  readonly ids: readonly string[];
}

/** A value may have thousands of letters. */
export const asLine = (text: string): string => truncated(text, 240).toWellFormed();

/** Of too many acts, the loads stay first, and then the faults. */
const rankOf = (kind: string): number => ["fault", "load"].indexOf(kind);

export function writeActs(column: Column, { outline, inquiry }: Episodes, most: number): void {
  const acts = actsOf(inquiry.eventLog, outline, most);
  const kept = new Set(acts.toSorted((a, b) => rankOf(b.kind) - rankOf(a.kind)).slice(0, most));
  for (const { at, text, kind } of acts.filter((act) => kept.has(act)))
    column.write(kind === "fault" ? "fault" : "item", asLine(text), describeMoment(inquiry.eventLog, at));
  const rest = acts.length - kept.size + (outline.leftOut ?? 0);
  if (rest > 0) column.write("quiet", `Not listed: ${counted(rest, "more row")} of the outline.`, "");
  if (acts.length === 0) column.write("quiet", "No request or fault was recorded.");
}

/** So many findings are listed although they have no page. */
const unchosenMax = 4;

/** `placeOf` names the page or slide of a chosen episode by its index. */
export function writeOutcome(
  column: Column,
  { episodes, ids }: Choice,
  placeOf: (index: number) => string,
  saysWhy: boolean,
): void {
  const { inquiry, outline, all } = episodes;
  const chosen = episodes.withIds(ids);
  const unchosen = all.filter((each) => each.isFinding && !chosen.includes(each));
  column.write("body", describeCounts(inquiry.eventLog, outline));
  for (const episode of [...chosen, ...unchosen.slice(0, unchosenMax)].sort((a, b) => a.at - b.at)) {
    const place = chosen.includes(episode) ? ` (${placeOf(chosen.indexOf(episode))})` : "";
    column.write("finding", asLine(episode.title) + place, describeMoment(inquiry.eventLog, episode.at));
    if (!saysWhy) continue;
    const why = episode.isFinding ? accountOf(inquiry, episode).paragraphs.at(-1) : undefined;
    if (why !== undefined) column.write("quiet", episode.rows.length > 1 ? `For example: ${why}` : why, "");
    for (const { text } of episode.notes) column.write("quiet", `Note: ${text}`, "");
  }
  if (unchosen.length > unchosenMax)
    column.write("quiet", `Not listed: ${counted(unchosen.length - unchosenMax, "more finding")}.`, "");
}

export function writeAccount(column: Column, { notes }: Episode, { paragraphs }: Account): void {
  for (const text of paragraphs) column.write("body", text);
  for (const { text } of notes) column.writeNote(text);
}

/** A diagram with about so many events. With a `zoom` it is enlarged, and must fit into one row with all its labels. */
interface Attempt {
  readonly events: number;
  readonly zoom?: number;
}

/** The first diagram that is at most `heightMax` high, or else the last one. */
export function fittingDiagram(
  { inquiry, episode, account }: { inquiry: Inquiry; episode: Episode; account: Account },
  { width, measure }: Column,
  heightMax: number,
  attempts: readonly Attempt[],
): Block {
  const draw = ({ events, zoom = 1 }: Attempt) => {
    const source = { ...episodeSource(inquiry, episode, events, account), title: episode.title };
    const rows = zoom === 1 ? { heightMax: Infinity } : { heightMax: 0, isOnePage: true };
    const { sheets, notes } = diagramOf(
      source,
      { ...rows, widthCm: width / zoom / pixelsPerCm, fillsWidth: true },
      measure,
    );
    const height = sheets[0]!.height * zoom;
    const fits = height <= heightMax && (zoom === 1 || notes.length === 0);
    return { shapes: sheets[0]!.shapes.map((shape) => scaled(shape, zoom)), height, fits };
  };
  const better = attempts.slice(0, -1).values().map(draw);
  return better.find(({ fits }) => fits) ?? draw(attempts.at(-1)!);
}
