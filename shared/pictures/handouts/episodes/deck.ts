/** The slides of a session: two for its summary, one for each chosen episode, and one for each step of a demonstration. Their type is as large as fits. */
import { accountOf } from "../../../explain/episodes/account.ts";
import { type Episode, summaryId } from "../../../explain/episodes/episodes.ts";
import { moved, scaled } from "../../drawing/shapes.ts";
import { stepSlides } from "../../slides/demonstration.ts";
import { Moments } from "../../slides/shot.ts";
import { type Canvas, type Deck, type Drawn, margin, type Slide } from "../../slides/types.ts";
import { type Block, Column } from "./column.ts";
import { writeIllustration } from "./illustration.ts";
import {
  asLine,
  type Choice,
  clusterLine,
  fittingDiagram,
  illustrationFor,
  writeAccount,
  writeActs,
  writeOutcome,
  writeVerdict,
  writeConditions,
} from "./sections.ts";

type Write = (column: Column, heightMax: number) => void;

const zooms = [1.45, 1.25, 1.1, 0.95, 0.8];
const actsMax = 18;
const namedMax = 8;
const diagramSizes = [{ events: 40 }, { events: 16 }];
const diagramGap = 12;

function drawFitting(write: Write, { width, height, measure }: Canvas): Drawn {
  const layOut = (zoom: number) => {
    const column = new Column((width - 2 * margin) / zoom, measure);
    write(column, height / zoom);
    return { column, zoom };
  };
  const { column, zoom } = zooms
    .values()
    .map(layOut)
    .find((each) => each.column.height * each.zoom <= height || each.zoom === zooms.at(-1))!;
  const factor = Math.min(zoom, height / column.height);
  return { layers: [column.shapes.map((shape) => moved(scaled(shape, factor), [margin, 0]))], missing: [] };
}

function slideOf(caption: string, write: Write): Slide {
  const figure = { isWide: true, description: caption, draw: (canvas: Canvas) => drawFitting(write, canvas) };
  const panels = () => [{ heading: null, figure, isChanged: false }];
  return { kind: "step", caption, text: null, events: [], at: null, panels };
}

export function episodeDeck(choice: Choice): Deck {
  const { title, episodes, ids } = choice;
  const { inquiry } = episodes;
  const summary = [
    slideOf("What was done", (column) => {
      column.write("body", clusterLine(episodes));
      writeConditions(column, episodes);
      writeActs(column, episodes, actsMax);
    }),
    slideOf("Results", (column) => {
      writeVerdict(column, episodes);
      writeOutcome(column, choice, (index) => `slide ${index + 3}`, { saysWhy: false, namedMax });
      writeConditions(column, episodes);
    }),
  ];
  const ofEpisode = (episode: Episode) =>
    slideOf(asLine(episode.title), (column, heightMax) => {
      const account = accountOf(inquiry, episode);
      writeAccount(column, inquiry, episode, account);
      writeConditions(column, episodes, episode);
      // A slide has room for one picture.
      const illustration = illustrationFor(inquiry, episode);
      if (illustration !== null) return writeIllustration(column, illustration);
      const hasRoom = ({ height }: Block) => column.height + diagramGap + height <= heightMax;
      column.add(fittingDiagram({ episodes, episode, account }, column, hasRoom, diagramSizes), diagramGap);
    });
  const hasSummary = ids.includes(summaryId);
  const steps = hasSummary && !inquiry.eventLog.isPart ? stepSlides(new Moments(inquiry.eventLog)) : [];
  const slides = [...(hasSummary ? summary : []), ...episodes.withIds(ids).map(ofEpisode), ...steps];
  return { title, notes: null, choices: [], right: null, slides, problems: [] };
}
