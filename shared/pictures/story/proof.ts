/** The picture of a proof. It is drawn like a slide: as a whole, and in the largest type in which all its words have room. */
import { styleOf } from "../../kinds/stories.ts";
import { duration } from "../../text/time.ts";
import type { History } from "../../trace/history.ts";
import type { Proof } from "../../trace/proof.ts";
import { type Picture, pictureOf } from "./picture/picture.ts";
import type { Measure, Shape } from "./picture/shapes.ts";
import { type Frame, plotOf } from "./picture/sheet.ts";
import { storyOf } from "./story.ts";
import type { ProofStory, Tell } from "./style.ts";
import type { Story } from "./types.ts";

export interface ProofCanvas {
  readonly width: number;
  readonly height: number;
  readonly measure: Measure;
}

export interface ProofPicture {
  readonly story: Story;
  readonly frame: Frame;
  readonly picture: Picture;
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
};
/** A shorter wait is not worth a word. */
const pauseMs = 900;

/** All ways to tell a proof. There are none when the history lacks its events. */
export function proofStoriesOf(history: History, proof: Proof): ProofStory[] {
  const tell: Tell = (chosen, reword) => storyOf(history, chosen, reword);
  return letterRooms.flatMap(
    (letterRoom) => styleOf(history).proof?.(history, proof, letterRoom, tell) ?? [],
  );
}

const clientsOf = ({ bars }: Story): string[] => [...new Set(bars.flatMap(({ client }) => client ?? []))];

/** The roles that real servers had before the fault need room for their words then. */
const beginsWithFault = ({ look, faults, columns }: Story): boolean =>
  look.bands === "roles" && faults.some(({ from }) => from === columns[0]?.x);

function frameOf({ story, lanes }: ProofStory, canvas: ProofCanvas, em: number): Frame {
  const { width, measure } = canvas;
  // Few lanes stay near their clients.
  const height = Math.min(canvas.height, em * (clientsOf(story).length * 2.7 + lanes.length * 7 + 6));
  const slide = { clients: clientsOf(story), sizeMin: Math.min(em, 12) };
  const still = { width, height: height - room.pauses * em, measure, em, lanes, slide };
  const plot = plotOf(still);
  const span = Math.max(
    1,
    (story.columns.at(-1)?.x ?? 0) + (story.bars.some(({ to }) => to === null) ? 4 : 0),
  );
  const before = beginsWithFault(story) ? room.firstRoles : room.before;
  const free = Math.max(em, plot.right - plot.left - em * (before + room.behind));
  const unit = Math.min(em * room.unitMost, free / span);
  return { ...still, unit, left: -(em * before + (free - unit * span) / 2) / unit };
}

/** The axis keeps only the order of time, so a bracket says between which steps much of it has passed. */
function pausesOf({ columns }: Story, frame: Frame): Shape[] {
  const { em, height, measure, unit } = frame;
  const [font, y, { left }] = [
    { size: Math.max(12, em * 0.8), weight: 500 },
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
  return { story, frame, picture: { ...picture, layers: [...picture.layers, pausesOf(story, frame)] } };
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
  const rows = lanes.reduce((sum, { gap = 0 }) => sum + gap, lanes.length);
  // The name of a cut must fit between it and a band of roles.
  const lane = story.look.bands === "roles" ? room.laneWithRoles : room.lane;
  const tall = rows * lane + clientsOf(story).length * room.client + room.pauses + 1;
  const fitting = ems.filter(
    (em) => em === ems.at(-1) || (em * tall <= canvas.height && em * 36 <= canvas.width),
  );
  const [best] = fitting
    .flatMap((em) => stories.map((told) => ({ told, frame: frameOf(told, canvas, em) })))
    .map((each) => ({ ...each, flaws: flawsOf(drawn(each.told, each.frame, null)) }))
    .sort((a, b) => a.flaws - b.flaws);
  return drawn(best!.told, best!.frame, selected);
}
