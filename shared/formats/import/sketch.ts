/** Makes a recording of a sketch. It keeps the text, so its slides can be shown and exported like those of a lesson. */
import { noAnnotations } from "../../contract/annotations.ts";
import { badInput } from "../../contract/errors.ts";
import { sketchEvents } from "../../pictures/sketch/events.ts";
import { problemText, validSketch } from "../../pictures/sketch/parse.ts";
import type { InputFile } from "./problems.ts";
import type { WholeSession } from "./session.ts";

/** Notepad adds ".txt" to a name. A diagram of Mermaid is known by its first line, whatever its file is called. */
export const isSketch = ({ name, text }: InputFile): boolean =>
  /\.(sketch|mmd|mermaid)(\.txt)?(\.gz)?$/i.test(name) ||
  /^[ \t]*sequenceDiagram\s*$/m.test(text.slice(0, 1_000));

/** Far more than a sketch with all the events that it may have. */
const charsMax = 2 ** 22;

/** Throws LabError with the line of the first error. Warnings become the note of the session. */
export function readSketch(
  { name: file, text }: InputFile,
  version: string,
  createdAt: number,
): WholeSession {
  if (text.length > charsMax)
    throw badInput(`${file} is too long for a sketch: write a long run as JSON Lines.`);
  const { sketch, problems } = validSketch(text, file);
  if (sketch.items.length === 0) throw badInput(`${file} has no event. Write one as in "P: a".`);
  const note = problems.map((problem) => problemText(file, problem)).join(" ");
  const order = sketch.lanes.map(({ id }) => id);
  return {
    meta: {
      name: sketch.title ?? file,
      createdAt,
      recordedBy: version,
      ...(note !== "" && { note }),
    },
    events: sketchEvents(sketch).events,
    annotations: { ...noAnnotations, lanes: { ...noAnnotations.lanes, order } },
    source: { format: 1, kind: "sketch", file, text, seed: 0, holds: true },
  };
}
