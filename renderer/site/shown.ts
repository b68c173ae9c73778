/** From what the window shows to its link, and back. */
import { scenarios } from "virtual:site";
import { usualSeed } from "../../shared/contract/runs.ts";
import { kindPlace } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { closeComparison } from "../compare/comparing.ts";
import { openSession } from "../session/sessions.ts";
import { setSketchText, sketchText } from "../sketch/store.ts";
import { backToSlides } from "../slides/moves.ts";
import { closeDeck, playLessons } from "../slides/open.ts";
import { showSlide, useSlides } from "../slides/store.ts";
import { reportDamagedWhatIfs } from "../slides/what-if/address.ts";
import { tryWhatIfs } from "../slides/what-if/trying.ts";
import { home, type Link } from "./link.ts";
import type { Recordings } from "./recordings.ts";
import { packSketch, unpackSketch } from "./sketch-link.ts";

/** The lesson in sight, on its slides or in the lab, if a link can bring back the same run. */
function shownLesson(): Link | null {
  const { place, mode, slides, lab } = labStore.getState();
  const { lesson, slide, path, own, recorded, whatIfs } = useSlides.getState();
  if (lesson === null || own !== null || !scenarios.some(({ id }) => id === lesson)) return null;
  if (slides !== "shown" && (place !== "lab" || mode.kind === "live")) return null;
  const seed = recorded?.source.seed ?? (slides === "shown" ? usualSeed : lab?.studio.run?.seed);
  if (seed !== usualSeed) return null;
  // The last slide of a lesson that is being opened has no number yet.
  return {
    kind: "lesson",
    lesson,
    slide: slide < Number.MAX_SAFE_INTEGER ? slide : 0,
    path,
    ...(whatIfs.length > 0 && { whatIfs }),
  };
}

/** Packing a sketch takes a moment, so `packed` is empty here. */
export function shown(): Link {
  const { place, mode } = labStore.getState();
  const lesson = shownLesson();
  if (lesson !== null) return lesson;
  if (place === "sketch") return { kind: "sketch", packed: "" };
  const name = kindPlace(place)?.linkedName() ?? null;
  if (name !== null) return { kind: "code", place, name, packed: null };
  if (place === "lab" && mode.kind === "recorded") return { kind: "recording", session: mode.session.id };
  return { kind: "place", place };
}

export async function shownLink(): Promise<Link> {
  const link = shown();
  if (link.kind !== "sketch") return link;
  if (sketchText().trim() === "") return { kind: "place", place: "sketch" };
  return { kind: "sketch", packed: await packSketch(sketchText()) };
}

/** Edited code is in a link that is copied, and not in the address: there a reload would ask to run one's own code. */
export async function linkToCopy(): Promise<Link> {
  const { place, slides } = labStore.getState();
  const own = kindPlace(place)?.state.getState().own ?? null;
  if (slides === "shown" || own === null) return shownLink();
  return { kind: "code", place, name: own.file, packed: await packSketch(own.text) };
}

async function showCode({ place, name, packed }: Link & { kind: "code" }): Promise<void> {
  const { linkedName, openExample, openCode } = kindPlace(place)!;
  if (packed === null && name !== linkedName()) return openExample(name);
  const code = packed === null ? null : await unpackSketch(packed, "code");
  if (code !== null && "text" in code) return openCode({ file: name, text: code.text });
  if (code !== null) showToast({ level: "error", text: code.problem });
  labStore.getState().openPlace(place);
}

async function showLesson({ lesson, slide, path, whatIfs }: Link & { kind: "lesson" }): Promise<void> {
  if (whatIfs === null) reportDamagedWhatIfs();
  const now = shown();
  if (now.kind !== "lesson" || now.lesson !== lesson)
    return playLessons(path?.lessons ?? [lesson], {
      lesson,
      slide,
      title: path?.title ?? undefined,
      whatIfs: whatIfs ?? [],
    });
  useSlides.setState({ path });
  showSlide(slide);
  tryWhatIfs(whatIfs ?? []);
  if (useSlides.getState().recorded !== null) backToSlides();
}

async function showSketch(packed: string): Promise<void> {
  labStore.getState().openPlace("sketch");
  const sketch = await unpackSketch(packed);
  if ("text" in sketch) return setSketchText(sketch.text);
  const kept = sketchText().trim() === "" ? "" : " Your own sketch is unchanged.";
  showToast({ level: "error", text: `${sketch.problem}${kept}` });
}

export async function show(link: Link, recordings: Recordings): Promise<void> {
  const { mode, openPlace, backToLive } = labStore.getState();
  // A comparison covers every place.
  closeComparison();
  if (link.kind === "lesson") return showLesson(link);
  if (labStore.getState().slides === "shown") closeDeck();
  labStore.setState({ lecture: "off" });
  if (link.kind === "sketch") return showSketch(link.packed);
  if (link.kind === "code") return showCode(link);
  if (link.kind === "place") {
    if (link.place === "lab" && mode.kind === "recorded") backToLive();
    return openPlace(link.place);
  }
  if (recordings.has(link.session)) return openSession({ id: link.session });
  showToast({
    level: "warning",
    text: "The site keeps a recording only until a reload: open its file again.",
  });
  return show(home, recordings);
}
