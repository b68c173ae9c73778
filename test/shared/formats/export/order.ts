/**
 * Compares the order that a reader takes from a diagram with that of its session.
 *
 * The story says only which events are drawn. Where they stand is read from the text: the third arrow that reaches a
 * lane is the lane's third receive, its tail is the send of that message, and words that only one event has are that
 * event. What a node does in one step is one point, as in the window.
 */
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { describeInStory } from "../../../../shared/formats/export/labels.ts";
import { isForeign, stepOf } from "../../../../shared/trace/steps.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { programOrder } from "../../../../shared/trace/event-log.ts";
import { isReply, isRequest } from "../../../../shared/trace/clients/requests.ts";
import { read, type Reading, type Spot, unspaced } from "./reader.ts";
import { type SequenceFormat, exported, type Session } from "./sessions.ts";

interface Found extends Spot {
  readonly event: RecordedEvent;
  /** The tail of the arrow that ends here. */
  readonly tail?: Found;
}

export interface Comparison {
  readonly arrows: number;
  readonly wrong: string[];
}

export function compared(
  format: SequenceFormat,
  session: Session,
  text = exported(format, session),
): Comparison {
  const reading = read(format, text);
  const wrong: string[] = [];
  const found = eventsIn(reading, session, wrong);
  return {
    arrows: reading.arrows.length,
    wrong: [...wrong, ...falseOrders(found, session), ...falseKills(reading, found, session)],
  };
}

const nameOf = ({ id, node, type, name }: RecordedEvent): string => `${id} (${node} ${type} ${name})`;

function eventsIn({ lanes, arrows, notes }: Reading, session: Session, wrong: string[]): Found[] {
  const { eventLog } = session;
  const { story } = storyOfPart(session, { eventsMax: 12_000 });
  const isCut = notes.some(({ words }) => unspaced(words).includes("istruncatedhere"));
  const found: Found[] = [];
  const laneOf = story.nameOf;
  for (const lane of lanes) {
    const isOwn = ({ node }: RecordedEvent) => laneOf(node) === lane;
    const receives = story.arrows
      .map(({ to }) => to.events[0]!)
      .filter(isOwn)
      .sort(programOrder);
    const arriving = arrows.filter(({ head }) => head?.lane === lane).sort((a, b) => a.head!.y - b.head!.y);
    if (isCut ? arriving.length > receives.length : arriving.length !== receives.length)
      wrong.push(`${arriving.length} arrows reach ${lane}, which receives ${receives.length} messages`);
    for (const [index, event] of receives.slice(0, arriving.length).entries()) {
      const tail = { ...arriving[index]!.tail, event: eventLog.send(event.message!)! };
      if (tail.lane !== laneOf(tail.event.node)) wrong.push(`${nameOf(event)} comes from ${tail.lane}`);
      found.push(tail, { ...arriving[index]!.head!, event, tail });
    }
    if (isCut) continue;
    const sends = story.stubs
      .flatMap(({ events }) => events.map(({ message }) => eventLog.send(message!)!))
      .filter(isOwn)
      .sort(programOrder);
    const tails = arrows
      .flatMap(({ tail, head }) => (head === null && tail.lane === lane ? tail : []))
      .sort((a, b) => a.y - b.y);
    if (tails.length === sends.length)
      found.push(...tails.map((tail, index) => ({ ...tail, event: sends[index]! })));
    else wrong.push(`${tails.length} messages of ${lane} do not arrive, and not ${sends.length}`);
  }
  const locals = story.marks.flatMap(({ events }) => events.filter(({ type }) => type === "local"));
  const wordsOf = (event: RecordedEvent) =>
    isForeign(eventLog) || /^e\d+$/.test(event.name)
      ? event.name
      : isRequest(event) || isReply(event)
        ? describeInStory(eventLog, event)!
        : "";
  const shown = notes.map((note) => ({
    ...note,
    lines: note.words.split("\n"),
  }));
  for (const [words, [event, ...others]] of Map.groupBy(locals, wordsOf)) {
    const same = shown.filter(({ lane, lines }) => lane === laneOf(event!.node) && lines[0] === words);
    if (others.length === 0 && same.length === 1 && !words.startsWith("read"))
      found.push({ ...same[0]!, event: event! });
  }
  return found;
}

/** It is enough to compare each event with those from which one piece of a lane or one arrow leads to it. */
function falseOrders(found: readonly Found[], { eventLog, causality }: Session): string[] {
  const isTrue = (a: Found, b: Found) => {
    const [first, last] = [stepOf(eventLog, a.event)[0]!, stepOf(eventLog, b.event).at(-1)!];
    return ["same", "before"].includes(causality.relation(first.id, last.id));
  };
  const ways = [...Map.groupBy(found, ({ lane }) => lane).values()].flatMap((own) =>
    own
      .sort((a, b) => a.y - b.y)
      .flatMap((here, index): [Found, Found][] => {
        const above = own[index - 1];
        if (above === undefined) return [];
        return above.y === here.y
          ? [
              [above, here],
              [here, above],
            ]
          : [[above, here]];
      }),
  );
  return [
    ...ways
      .filter(([a, b]) => !isTrue(a, b))
      .map(([a, b]) => `${nameOf(a.event)} seems to be before ${nameOf(b.event)}`),
    ...found
      .filter(({ tail, y }) => tail !== undefined && tail.y >= y)
      .map(({ event }) => `${nameOf(event)} is not below its send`),
  ];
}

/** A killed node does nothing below that note, until it starts again. */
function falseKills({ notes }: Reading, found: readonly Found[], { eventLog }: Session): string[] {
  return [...Map.groupBy(found, ({ lane }) => lane)].flatMap(([lane, own]) => {
    const kills = notes.filter(({ words }) => words.split("\n").includes(`${lane} killed`));
    return kills.flatMap(({ y }) => {
      const [above, below] = [own.filter((each) => each.y < y), own.filter((each) => each.y > y)];
      const life = Math.max(...above.map(({ event }) => event.life));
      const late = below.find(({ event }) => event.life <= life);
      return late === undefined || isForeign(eventLog)
        ? []
        : `${nameOf(late.event)} stands below “${lane} killed”`;
    });
  });
}
