/**
 * Checks the pictures that have several of the user's keys. Each key's part of them must be true, and say the same as
 * the story of that key alone. The whole must be legible.
 */
import type { Story, StoryKey, Value } from "../../../../shared/pictures/story/types.ts";
import { oncePer } from "../../../../shared/memoise.ts";
import type { Check } from "../checks.ts";
import { miscounted } from "../clocks/check.ts";
import { flawsOf as labelFlaws, presented } from "../labels/check.ts";
import { historyOf, pictureOfRow, picturesOf, type RowPicture } from "../picture.ts";
import type { Session } from "../session.ts";
import { faultRules } from "../story/faults.ts";
import { fields, Truth } from "../story/truth.ts";
import { keyRules } from "../story/values.ts";

/** Of every third row, and of the whole session from its first request on. */
export const severalKeysOf = oncePer((session: Pick<Session, "seed" | "events">): RowPicture[] => {
  const rows = picturesOf(session).flatMap(({ row }) => (row.subject.key === null ? [] : row));
  const last = rows.findLast(({ kind }) => kind === "request");
  const span = { from: rows[0]?.at ?? 0, to: session.events.at(-1)!.at };
  const whole = last ? [{ ...last, id: "whole", events: [], subject: { ...last.subject, span } }] : [];
  return [...rows.filter((_, index) => index % 3 === 0), ...whole]
    .map((row) => pictureOfRow(historyOf(session), row, row.id === "whole" ? "all" : "recent"))
    .filter(({ story }) => story.keys !== undefined);
});

/** The picture as the rules for one key read it. Marks of other requests stay, as places at which the bands are probed. */
function partOf(drawn: RowPicture, { key, isStrong, name }: StoryKey): RowPicture {
  const { story, row } = drawn;
  const bars = story.bars.filter(
    ({ asked: { lead } }) => lead.key === key && (fields(lead)["consistency"] === "strong") === isStrong,
  );
  const bands = story.bands.filter(({ values }) => values[0]!.keyName === name);
  const events = [...row.events, ...story.marks.map(({ lead }) => lead.id)];
  return {
    ...drawn,
    story: { ...story, bars, bands },
    row: { ...row, events, subject: { ...row.subject, key, isStrong } },
  };
}

const namesOf = (keys: readonly StoryKey[]) => keys.map(({ key, isStrong }) => `${isStrong} ${key}`).sort();

function* choiceFlaws({ story, row }: RowPicture, { locals }: Truth): Generator<string> {
  const own = locals.filter(
    (each) =>
      each.name === "request" &&
      fields(each)["load"] !== true &&
      !each.key!.startsWith("demo-") &&
      each.at <= (row.subject.span?.to ?? Infinity),
  );
  const recent = own.map((each) => `${fields(each)["consistency"] === "strong"} ${each.key}`).toReversed();
  const wanted = [...new Set([`${row.subject.isStrong} ${row.subject.key}`, ...recent])];
  const banded = namesOf(story.keys!.filter(({ hasBands }) => hasBands));
  if (banded.join() !== wanted.slice(0, 4).sort().join()) yield `keys with bands: ${banded.join()}`;
  if (row.id === "whole" && namesOf(story.keys!).join() !== wanted.sort().join()) yield "keys: not all";
  if (new Set(story.keys!.map(({ key }) => key)).size === 1) return;
  for (const { asked, text } of story.bars) {
    const name = story
      .keys!.find(({ key }) => key === asked.lead.key)
      ?.name.replace(/^(strong|eventual) /, "");
    if (name !== undefined && !text.includes(` ${name}`)) yield `bar without its key: "${text}"`;
  }
}

/** The bands of two keys never cover each other. */
function* overlaps({ picture }: RowPicture): Generator<string> {
  const boxes = picture.layers
    .flat()
    .flatMap((shape) => (shape.kind === "box" && /^value-.*-soft$/.test(shape.fill ?? "") ? shape.box : []));
  for (const [index, a] of boxes.entries())
    for (const b of boxes.slice(index + 1))
      if (
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
      )
        yield "bands overlap: two boxes";
}

const carriedIn = ({ arrows }: Story): Map<number, Value | null> =>
  new Map(arrows.map(({ to, value }) => [to.events[0]!.id, value]));

/** `alone`: the story of this key without the others. */
function* differences(story: Story, alone: Story, { key, name, hasBands }: StoryKey): Generator<string> {
  const carried = carriedIn(story);
  for (const { lead } of alone.marks) if (!story.markOf.has(lead.id)) yield `mark missing: event ${lead.id}`;
  for (const { to, value } of alone.arrows) {
    const [{ id, key: named }, own] = [to.events[0]!, carried.get(to.events[0]!.id)];
    if (own === undefined) yield `arrow missing: event ${id}`;
    else if (
      named === key &&
      value !== null &&
      (own?.keyName !== name || own.id !== value.id || own.tone !== value.tone)
    )
      yield `arrow's value: "${own?.text}" for "${value.text}"`;
  }
  for (const [id, numbers] of hasBands ? alone.numbers! : [])
    if (story.bands.some(({ values }) => values.some((each) => each.keyName === name && each.id === id)))
      if (story.numbers!.get(`${name}: ${id}`) !== numbers) yield `numbers: not ${numbers} for ${name}`;
}

export function flawsOf(session: Pick<Session, "events">, drawn: RowPicture, truth: Truth): string[] {
  const { story, row } = drawn;
  const ofKeys = story.keys!.flatMap((each) => {
    const subject = { ...row.subject, key: each.key, isStrong: each.isStrong };
    const alone = pictureOfRow(historyOf(session), { ...row, subject }, []).story;
    const rules = each.hasBands ? keyRules : keyRules.slice(1);
    return [
      ...rules.flatMap((rule) => [...rule(partOf(drawn, each), truth)]),
      ...differences(story, alone, each),
    ];
  });
  return [
    ...new Set([
      ...ofKeys,
      ...choiceFlaws(drawn, truth),
      ...overlaps(drawn),
      ...faultRules.flatMap((rule) => [...rule(drawn, truth)]),
      ...labelFlaws(drawn, row.subject),
      ...(row.id === "whole" ? labelFlaws(presented(drawn.given), row.subject) : []),
      ...(row.id === "whole" && !story.hasEarlier ? miscounted(story) : []),
    ]),
  ].map((flaw) => `${flaw} (${row.id})`);
}

export const check: Check = (session) => {
  const truth = new Truth(session.events);
  return severalKeysOf(session).flatMap((drawn) => flawsOf(session, drawn, truth));
};
