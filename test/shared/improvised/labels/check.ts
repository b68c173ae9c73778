/**
 * Checks that the pictures of a session can be read: no label is dropped or covered, different values look different,
 * and what is out of sight is announced. Whether their stories are true is the subject of another check.
 */
import { type Given, type Scene, sceneOf, typeSizeOf } from "../../../../renderer/timeline/story/scene.ts";
import type { Subject } from "../../../../shared/trace/search/subject.ts";
import { historyOf, pictureOfRow, picturesOf } from "../picture.ts";
import type { Session } from "../session.ts";
import { coveredTexts, strayedRoles, widenedBars } from "./geometry.ts";
import { isGone, isInSight, lookAlikes, missingWords, unreadBands } from "./words.ts";

function* unannounced(scene: Scene, { request, span }: Subject): Generator<string> {
  const { story, picture, beyond } = scene;
  const asked = story.marks.find(({ lead }) => lead.name === "request" && lead.request === request);
  if (span !== null && asked !== undefined && !isInSight(scene, asked.x))
    yield `request out of sight: "${asked.label}"`;
  if (story.marks.some(({ x }) => picture.px(x) < picture.plot.left) && !beyond?.earlier)
    yield "no sign: earlier";
  if (story.marks.some(({ x }) => picture.px(x) > picture.plot.right) && !beyond?.later)
    yield "no sign: later";
  for (const node of story.nodes.filter((each) => !picture.rows.some(({ nodes }) => nodes.includes(each)))) {
    const tookPart = story.marks.some((mark) => mark.node === node && isInSight(scene, mark.x));
    const isIdle = story.nodes.length > 5 && picture.idle.includes(node);
    if (tookPart || !(isIdle || isGone(scene, node))) yield `lane left out: ${node}`;
  }
  for (const { text } of picture.folded) yield `label folded: "${text}"`;
}

export const flawsOf = (scene: Scene, subject: Subject): string[] => [
  ...coveredTexts(scene),
  ...widenedBars(scene),
  ...strayedRoles(scene),
  ...missingWords(scene),
  ...unreadBands(scene),
  ...lookAlikes(scene),
  ...unannounced(scene, subject),
];

/** The same in Present, with a click on the last mark. */
export function presented(given: Given): Scene {
  const box = { width: 1055, height: 656, em: 18 };
  const size = { ...box, em: typeSizeOf(box, given.story.nodes.length, box.em, true) };
  const selected = given.story.marks.slice(-1).map(({ lead }) => lead.id);
  return sceneOf({ ...given, size, emMin: box.em, selected, isComplete: true });
}

/** The picture of each row and the latest one of each key. Every third is also drawn for a lecture room. */
function scenesOf(session: Session): { name: string; scene: Scene; subject: Subject }[] {
  const ofRows = picturesOf(session);
  const byKey = new Map(ofRows.map(({ row }) => [`latest ${row.subject.key} ${row.subject.isStrong}`, row]));
  const ofKeys = [...byKey].map(([id, row]) =>
    pictureOfRow(historyOf(session), {
      ...row,
      id,
      events: [],
      subject: { ...row.subject, request: null, span: null },
    }),
  );
  return [...ofRows, ...ofKeys].flatMap((scene, index) => {
    const { id, subject } = scene.row;
    const large =
      index % 3 === 0 ? [{ name: `${id}, presented`, scene: presented(scene.given), subject }] : [];
    return [{ name: id, scene, subject }, ...large];
  });
}

export const check = (session: Session): string[] =>
  scenesOf(session).flatMap(({ name, scene, subject }) =>
    flawsOf(scene, subject).map((flaw) => `${flaw} (${name})`),
  );
