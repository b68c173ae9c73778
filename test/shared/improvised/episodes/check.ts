/** Compares the pages of a session's export with its plain events, and with its outline, which has a check of its own. */
import type { Note } from "../../../../shared/contract/annotations.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { type Episode, episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import type { Sheet } from "../../../../shared/pictures/handouts/sheet.ts";
import { episodeSource } from "../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { measure } from "../labels/measure.ts";
import { historyOf } from "../picture.ts";
import type { Session } from "../session.ts";

export const wordsOf = ({ shapes }: Sheet): string =>
  shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : [])).join(" ");

/** A line may break anywhere. */
const says = (sheet: Sheet, text: string): boolean =>
  wordsOf(sheet).replaceAll(/\s/g, "").includes(text.replaceAll(/\s/g, ""));

export function* layoutFlaws({ shapes, width, height, caption }: Sheet): Generator<string> {
  if (height > width * 1.42) yield `long page: ${height} pixels, ${caption}`;
  for (const shape of shapes)
    if (
      shape.kind === "text" &&
      (shape.at[0] + measure(shape.text, shape.font) > width || shape.at[1] > height)
    )
      yield `cut text: ${shape.text}`;
}

/** The diagram has the key of the episode's events, its request, all its siblings, and only recorded messages. */
export function* storyFlaws(
  events: readonly RecordedEvent[],
  { example, title }: Episode,
  story: Story,
): Generator<string> {
  const own = example.events.map((id) => events[id - 1]!).filter(({ op }) => op !== "lab");
  const key = own.find((event) => event.key !== undefined)?.key;
  if (key !== undefined && (example.kind === "request" || !example.rows) && story.key !== key)
    yield `other key: ${title}`;
  for (const { name, id, node, detail } of own) {
    if (name === "request" && !story.markOf.has(id)) yield `request not drawn: ${title}`;
    const hasAll = ({ values }: Story["bands"][number]) =>
      (detail!["dots"] as string[]).every((dot) => values.some((value) => value.id === dot));
    if (name === "conflict" && !story.bands.some((band) => band.node === node && hasAll(band)))
      yield `siblings not drawn: ${title}`;
  }
  for (const { from, to } of story.arrows) {
    const send = events.find(({ type, message }) => type === "send" && message === to.events[0]!.message);
    // A node that joins sends to an address, so its send names no peer.
    if (send?.node !== from.node || (send.peer ?? to.events[0]!.node) !== to.node)
      yield `false arrow: ${title}`;
  }
}

function notesFor({ seed, events }: Session): Note[] {
  const draw = drawFrom(seed);
  const { id, at } = draw.one(events);
  return [
    { id: "a", at, event: id, text: "Look at <this> event." },
    { id: "b", at: draw.one(events).at, text: "Ask the class what comes next." },
  ];
}

function* flawsOf(session: Session): Generator<string> {
  const eventLog = historyOf(session);
  const notes = notesFor(session);
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, notes);
  const { defaultIds: ids, outline, inquiry } = episodes;
  const sheets = pagesOf({ title: "Test", episodes, ids }, measure).map(({ draw }) => draw());
  for (const sheet of sheets) yield* layoutFlaws(sheet);
  const first = sheets.findIndex(({ caption }) => caption === "Test");
  const [summary, ...pages] = sheets
    .slice(first)
    .filter(({ caption }) => !/^(The whole demonstration$|Step \d+: )/.test(caption));

  if (pages.length > 7) yield `too many pages: ${pages.length + 1}`;

  const { length } = session.events[0]!.detail!["nodes"] as string[];
  const faults = outline.rows.filter(({ kind }) => kind === "fault").map(({ title }) => title);
  for (const text of [`${length} nodes`, ...faults])
    if (!says(summary!, text)) yield `summary lacks: ${text}`;
  for (const { text } of notes)
    if (![summary!, ...pages].some((page) => says(page, text))) yield `note lost: ${text}`;

  const reported = episodes.all.flatMap(({ isFinding, rows }) => (isFinding ? rows : []));
  for (const row of outline.rows.flatMap((each) => (each.kind === "request" ? each : (each.rows ?? each))))
    if (row.status === "failed" || ["conflict", "loss", "stale read"].includes(row.kind))
      if (reported.filter((each) => each === row).length !== 1) yield `not in one episode: ${row.title}`;

  for (const [index, episode] of episodes.withIds(ids).entries()) {
    if (
      !says(pages[index]!, episode.title) ||
      !says(summary!, `${episode.title} (page ${first + index + 2})`)
    )
      yield `wrong page: ${episode.title}`;
    for (const eventsMax of [120, 12]) {
      const { story } = storyOfPart(episodeSource(inquiry, episode, eventsMax), { eventsMax });
      yield* storyFlaws(session.events, episode, story);
    }
  }
}

export const check = (session: Session): string[] => [...flawsOf(session)];
