/** The drawing of the timeline's story level: the shapes of its scene, also of the lanes that one must scroll to. */
import { quotedList } from "../../../shared/text/listed.ts";
import { idleSentence, type Scene } from "../../timeline/story/scene.ts";
import type { Drawing } from "./captioned.ts";

export function storyDrawing(scene: Scene): Drawing {
  const { picture, beyond, size } = scene;
  const outside = [
    beyond.earlier && `${beyond.earlier} earlier`,
    beyond.later && `${beyond.later} later`,
  ].filter(Boolean);
  const sentences = [
    outside.length > 0 && `Out of sight: ${outside.join("; ")}.`,
    picture.idle.length > 0 && `${idleSentence(scene)}.`,
    picture.folded.length > 0 && `No room for ${quotedList(picture.folded.map(({ text }) => text))}.`,
  ];
  return {
    width: size.width,
    height: picture.plot.bottom,
    shapes: picture.layers.flat(),
    sentences: [sentences.filter(Boolean).join(" ")],
  };
}
