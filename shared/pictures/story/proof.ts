/**
 * The picture of a proof. It is drawn like a slide: as a whole, and in the largest type in which all its words have room.
 *
 * Marking its steps in the whole run is not enough, because thousands of other events lie between them.
 */
import { styleOf } from "../../kinds/stories.ts";
import { duration } from "../../text/time.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { Proof } from "../../trace/proof.ts";
import { inLines } from "./labels.ts";
import type { Line } from "./picture/labels.ts";
import { type Picture, pictureOf } from "./picture/picture.ts";
import type { Measure, Shape } from "./picture/shapes.ts";
import { type Frame, plotOf } from "./picture/sheet.ts";
import { storyOf } from "./story.ts";
import type { ProofStory, Tell } from "./style.ts";
import type { Story } from "./types.ts";

export interface ProofCanvas {
  readonly width: number;
  /** Infinity lets the picture choose. */
  readonly height: number;
  readonly measure: Measure;
  /** No text is smaller than this, in pixels. */
  readonly sizeMin?: number;
}

export interface ProofPicture {
  readonly story: Story;
  readonly frame: Frame;
  readonly picture: Picture;
  /** With the words below the lanes. */
  readonly height: number;
}

/** Font sizes in pixels. */
const ems = [26, 23, 20, 18, 16, 14, 12] as const;
/** Smaller type is hard to read from afar. */
const emReadable = 20;
/** The room on the axis for a letter of a bar. With none, the words stand beside their bars. */
const letterRooms = [0.15, 0.25, 0.4, 0.6, 0] as const;
/** In multiples of the font size. */
const room = {
  before: 1,
  firstRoles: 4,
  behind: 2,
  unitLeast: 1.2,
  unitMost: 6,
  pauses: 1.6,
  lane: 3,
  laneWithRoles: 4.2,
  client: 2.4,
  pitch: 4.2,
  pitchWide: 5.6,
  /** The least unit at which a shorter telling is not the better picture. */
  unitFitting: 0.95,
};
/** A shorter wait is not worth a word. */
const pauseMs = 900;
/** More arrows need more room between the lanes. */
const arrowsFew = 4;
const leading = 1.35;

/** All ways to tell a proof. There are none when the history lacks its events. */
export function proofStoriesOf(eventLog: EventLog, proof: Proof): ProofStory[] {
  const tell: Tell = (chosen, reword) => storyOf(eventLog, chosen, reword);
  return letterRooms.flatMap(
    (letterRoom) => styleOf(eventLog).proof?.(eventLog, proof, letterRoom, tell) ?? [],
  );
}

const clientsOf = ({ bars }: Story): string[] => [...new Set(bars.flatMap(({ client }) => client ?? []))];

const rowsOf = (lanes: ProofStory["lanes"]): number =>
  lanes.reduce((sum, { gap = 0 }) => sum + gap, lanes.length);

/** The roles that real servers had before the fault need room for their words then. */
const beginsWithFault = ({ look, faults, columns }: Story): boolean =>
  look.bands === "roles" && faults.some(({ from }) => from === columns[0]?.x);

/** The lines below the lanes: the broken property, and what is left out. */
function footOf(
  { story, leftOut }: ProofStory,
  { width, measure, em }: Pick<Frame, "width" | "measure" | "em">,
  sizeMin: number,
): Line[] {
  const linesOf = (words: string | undefined, scale: number, weight: number, fill: string) => {
    if (!words) return [];
    const font = { size: Math.max(sizeMin, em * scale), weight };
    const letter = measure(words, font) / words.length;
    // Letters differ in width, so a line keeps a tenth of its room free.
    return inLines(words, Math.max(1, Math.floor(((width - em * 3.6) * 0.9) / letter))).map((text) => ({
      text,
      font,
      fill,
    }));
  };
  const [breach] = story.breaches;
  return [
    ...linesOf(breach?.title, 1.3, 700, "danger"),
    ...linesOf(breach?.reason, 1.15, 550, "danger"),
    ...linesOf(leftOut, 0.9, 500, "text-3"),
  ];
}

function frameOf(told: ProofStory, canvas: ProofCanvas, em: number): Frame {
  const [{ story, lanes }, { width, measure, sizeMin = Math.min(em, 12) }] = [told, canvas];
  const foot = footOf(told, { width, measure, em }, sizeMin).reduce(
    (sum, { font }) => sum + font.size * leading,
    0,
  );
  // Few lanes stay near their clients.
  const near = em * (clientsOf(story).length * 2.7 + lanes.length * 7 + 6);
  const pitch = story.look.isStepwise || story.arrows.length > arrowsFew ? room.pitchWide : room.pitch;
  // On a page, smaller type leaves more room between the lanes.
  const onPage = em * clientsOf(story).length * 2.7 + ems[0] * (rowsOf(lanes) * pitch + 2);
  const height =
    canvas.height === Infinity ? onPage + room.pauses * em + foot : Math.min(canvas.height, near + foot);
  const slide = { clients: clientsOf(story), sizeMin };
  const still = { width, height: height - room.pauses * em - foot, measure, em, lanes, slide };
  const plot = plotOf(still);
  const span = Math.max(
    1,
    (story.columns.at(-1)?.x ?? 0) + (story.bars.some(({ to }) => to === null) ? 4 : 0),
    ...story.stubs.map(({ from }) => from.x + 0.4),
  );
  const before = beginsWithFault(story) ? room.firstRoles : room.before;
  const whole = plot.right - plot.left - em * before;
  // The last label of a lane needs room for its words.
  const forLabels = story.bands.flatMap(({ from, to, values }) =>
    story.look.bands === "labels" && to === null && from > 0
      ? ((whole - em * 1.4 - measure(values[0]!.text, { size: em * 1.15, weight: 700 })) * span) / from
      : [],
  );
  const free = Math.max(em, Math.min(whole - em * room.behind, ...forLabels));
  const unit = Math.min(em * room.unitMost, free / span);
  return { ...still, unit, left: -(em * before + (free - unit * span) / 2) / unit };
}

/** The axis keeps only the order of time, so a bracket says between which steps much of it has passed. */
function pausesOf({ columns }: Story, frame: Frame): Shape[] {
  const { em, height, measure, unit } = frame;
  const [font, y, { left }] = [
    { size: Math.max(12, frame.slide!.sizeMin, em * 0.8), weight: 500 },
    height + em * 0.7,
    plotOf(frame),
  ];
  const px = (x: number) => left + (x - frame.left) * unit;
  const longestFirst = columns
    .slice(1)
    .map(({ x, at }, index) => ({ begin: px(columns[index]!.x), end: px(x), ms: at - columns[index]!.at }))
    .filter(({ ms }) => ms >= pauseMs)
    .sort((a, b) => b.ms - a.ms);
  const taken: (readonly [number, number])[] = [];
  return longestFirst.flatMap(({ begin, end, ms }): Shape[] => {
    const text = `${duration(Math.round(ms / 100) * 100)} pass`;
    const width = measure(text, font);
    const from = Math.min((begin + end - width) / 2, frame.width - width - 2);
    if (taken.some(([start, end]) => start < from + width && from < end)) return [];
    taken.push([from - em * 0.6, from + width + em * 0.6]);
    const [top, bottom] = [y - em * 0.95, y - em * 0.6];
    return [
      {
        kind: "path",
        points: [
          [begin, top],
          [begin, bottom],
          [end, bottom],
          [end, top],
        ],
        stroke: "text-3",
        width: 1.5,
      },
      { kind: "text", at: [from, y], text, font, fill: "text-3" },
    ];
  });
}

function drawn(told: ProofStory, frame: Frame, selected: number | null): ProofPicture {
  const { story, stress, next } = told;
  const mark = story.markOf.get(selected ?? 0);
  const picture = pictureOf(story, frame, {
    selected: [],
    marked: new Set(mark === undefined ? [] : [mark]),
    request: null,
    hasCones: false,
    slide: {
      stress,
      clocks: new Map(),
      cone: null,
      pair: null,
      next: next && [next[0].answered ?? next[0].asked, next[1].asked],
      cut: null,
      hidesVerdict: false,
    },
  });
  const pauses = pausesOf(story, frame);
  const lines = footOf(told, frame, frame.slide!.sizeMin);
  let height = frame.height + (pauses.length === 0 ? 0.2 : room.pauses) * frame.em;
  const foot = lines.map((line): Shape => {
    const { text, font, fill } = line;
    // A failure is at the end of its story, and what is left out at the beginning.
    const left = fill === "danger" ? picture.plot.right - frame.measure(text, font) : frame.em * 1.8;
    height += font.size * leading;
    return { kind: "text", at: [left, height - (font.size * leading) / 2], ...line };
  });
  return { story, frame, height, picture: { ...picture, layers: [...picture.layers, [...pauses, ...foot]] } };
}

/** Small type is a flaw too, and so are words that stand beside their bar. */
function flawsOf({ story, frame, picture }: ProofPicture): number {
  const { em, unit, measure } = frame;
  const outside = story.bars.filter(
    ({ from, to, text }) =>
      measure(text, { size: em * 1.05, weight: 700 }) + em * 0.5 > ((to ?? from + 4) - from) * unit,
  );
  const crowding = Math.max(0, room.unitLeast - unit / em) * 20;
  return (
    picture.missing.length * 20 +
    picture.crossings +
    outside.length +
    // Real servers have few messages in a proof. Their bars and roles must tell everything.
    (story.look.bands === "roles" ? outside.length + picture.omissions * 4 : 0) +
    crowding +
    (ems[0] - em) * 0.2 +
    Math.max(0, emReadable - em) * 0.8
  );
}

/** `stories`: see `proofStoriesOf`. `selected`: the id of an event, whose mark gets a ring. */
export function proofPictureOf(
  stories: readonly ProofStory[],
  canvas: ProofCanvas,
  selected: number | null,
): ProofPicture {
  const { story, lanes } = stories[0]!;
  // The name of a cut must fit between it and a band of roles.
  const lane = story.look.bands === "roles" ? room.laneWithRoles : room.lane;
  const tall = rowsOf(lanes) * lane + clientsOf(story).length * room.client + room.pauses + 1;
  const allowed = ems.filter((em) => em >= (canvas.sizeMin ?? 0));
  const fitting = allowed.filter(
    (em) => em === allowed.at(-1) || (em * tall <= canvas.height && em * 36 <= canvas.width),
  );
  const [best] = fitting
    .flatMap((em) => stories.map((told) => ({ told, frame: frameOf(told, canvas, em) })))
    .map((each) => ({ ...each, flaws: flawsOf(drawn(each.told, each.frame, null)) }))
    .sort((a, b) => a.flaws - b.flaws);
  return drawn(best!.told, best!.frame, selected);
}

/** The picture of the first telling that has room for all its words. Without such a one, that which lacks the fewest. */
export function fullestPictureOf(
  tellings: Iterable<readonly ProofStory[]>,
  canvas: ProofCanvas,
  selected: number | null,
): ProofPicture {
  const tried: ProofPicture[] = [];
  const lackOf = ({ picture, frame }: ProofPicture) =>
    picture.missing.length + (frame.unit < frame.em * room.unitFitting ? 1.5 : 0);
  for (const stories of tellings) {
    tried.push(proofPictureOf(stories, canvas, selected));
    if (lackOf(tried.at(-1)!) === 0) break;
  }
  return tried.toSorted((a, b) => lackOf(a) - lackOf(b))[0]!;
}
