/** The drawing of the timeline's story level: the shapes of its scene, also of the lanes that one must scroll to. */
import { quotedList } from "../../../shared/text/listed.ts";
import { moved } from "../../../shared/pictures/drawing/shapes.ts";
import { footHeight, idleSentence, type Scene } from "../../timeline/story/scene.ts";
import { timeAxisOf } from "../../timeline/story/time-axis.ts";
import type { Drawing } from "./captioned.ts";

export function storyDrawing(scene: Scene): Drawing {
  const { picture, beyond, size } = scene;
  const outside = [beyond.earlier, beyond.later].filter(Boolean);
  const sentences = [
    outside.length > 0 && `Out of sight: ${outside.join("; ")}.`,
    picture.idle.length > 0 && `${idleSentence(scene)}.`,
    picture.folded.length > 0 && `No room for ${quotedList(picture.folded.map(({ text }) => text))}.`,
  ];
  const axis = timeAxisOf(scene).map((shape) => moved(shape, [0, picture.plot.bottom]));
  return {
    width: size.width,
    height: picture.plot.bottom + (axis.length === 0 ? 0 : footHeight * size.em),
    shapes: [...picture.layers.flat(), ...axis],
    sentences: [sentences.filter(Boolean).join(" ")],
  };
}
