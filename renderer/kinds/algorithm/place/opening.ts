/** Opens code in the place, follows its changes, and has the lab check each new text. */
import { type AlgorithmWish, keepSlot, slots, useAlgorithmDoor } from "../door.ts";
import { labStore } from "../../../base/store.ts";
import { showToast } from "../../../base/toasts.ts";
import { fitted } from "./assumption-list.ts";
import { type Draft, draftIn, keepAsEarlier, keepDraft } from "./drafts.ts";
import { cancelJobs, runJob } from "./jobs.ts";
import { type AlgorithmStore, atFirst, codeOf, type Opened, useAlgorithm } from "./store.ts";

const shippedTexts = import.meta.glob<string>("../../../../assets/algorithms/*.ts", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** A line that is being typed is wrong until it is complete. So it runs after a pause. */
const pauseMs = 900;
let pause: ReturnType<typeof setTimeout> | undefined;
let openings = 0;

/** The editor ends its lines in this way, so a text stays the same on its way through it. */
const plain = (text: string) => text.replace(/^\uFEFF/, "").replaceAll(/\r\n?/g, "\n");

/** Loads the present text in the lab. If that works, the mode runs again. Resolves to whether it has worked. */
export async function check(): Promise<boolean> {
  clearTimeout(pause);
  cancelJobs();
  const { opened } = useAlgorithm.getState();
  useAlgorithm.setState({ isTyping: false });
  if (opened?.isAgreed !== true) return false;
  const code = codeOf(opened);
  const answer = await runJob("algorithm.describe", { code });
  if (answer === undefined) return false;
  const { info } = answer;
  const variant = fitted(info, useAlgorithm.getState().variant);
  useAlgorithm.setState({ checked: { code, info }, variant, mistake: null });
  return true;
}

function open(opened: Omit<Opened, "count">, more: Partial<AlgorithmStore> = {}): void {
  useAlgorithm.setState({ ...atFirst, ...more, opened: { ...opened, count: ++openings } });
  keepSlot(opened.slot);
  void check();
}

function openShipped({ name, lesson }: AlgorithmWish & { kind: "shipped" }): void {
  const shipped = shippedTexts[`../../../../assets/algorithms/${name}.ts`];
  if (shipped === undefined) {
    useAlgorithmDoor.setState({ slot: useAlgorithm.getState().opened?.slot ?? null });
    return showToast({
      level: "error",
      text: `Lightcone has no algorithm “${name}”. The Open menu lists the available algorithms.`,
    });
  }
  const { text } = draftIn(name) ?? { text: plain(shipped) };
  open(
    { slot: name, file: `${name}.ts`, text, shipped: plain(shipped), path: null, isAgreed: true },
    lesson && { lesson, choice: "lesson", seed: lesson.seed },
  );
}

export function openCopy(draft: Draft, path: string | null = null): void {
  const before = draftIn(slots.copy);
  if (before !== null && before.text !== draft.text) keepAsEarlier(before);
  keepDraft(slots.copy, draft);
  open({ ...draft, slot: slots.copy, shipped: null, path });
}

/** With `isNew`, the file is opened. Otherwise it has been saved, and the same run is made with its new text. */
async function readWatched(isNew: boolean): Promise<void> {
  const before = openings;
  const answer = await labStore.getState().run("algorithm.read", {});
  if (answer === undefined || before !== openings) return;
  const { opened } = useAlgorithm.getState();
  const text = plain(answer.text);
  if (isNew) return open({ ...answer, text, slot: slots.watched, shipped: null, isAgreed: true });
  // Another window has had the lab watch another file.
  if (opened?.path !== answer.path) return readWatched(true);
  useAlgorithm.setState({ opened: { ...opened, text }, hunted: null });
  await check();
}

function grant(wish: AlgorithmWish): void {
  if (wish.kind === "shipped") openShipped(wish);
  else if (wish.kind === "watched") void readWatched(true);
  else openCopy({ file: wish.file, text: plain(wish.text), isAgreed: false }, wish.path);
}

/** Opens what another place has asked for. Without a wish, what was open before a reload comes back. */
export function takeWish(): void {
  const { wish, slot } = useAlgorithmDoor.getState();
  if (wish !== null) {
    useAlgorithmDoor.setState({ wish: null });
    return grant(wish);
  }
  if (slot === null || useAlgorithm.getState().opened !== null) return;
  const copy = slot === slots.copy ? draftIn(slot) : null;
  if (copy !== null) openCopy(copy);
  else if (!slot.startsWith(".")) grant({ kind: "shipped", name: slot });
  else if (labStore.getState().lab?.studio.algorithm !== undefined) grant({ kind: "watched" });
}

/** From now on the code may run. A file whose path is known is watched by the lab. */
export async function agree(): Promise<void> {
  const opened = useAlgorithm.getState().opened!;
  if (opened.path !== null) {
    const answer = await labStore.getState().run("algorithm.watch", { path: opened.path });
    return answer && readWatched(true);
  }
  keepDraft(opened.slot, { ...opened, isAgreed: true });
  useAlgorithm.setState({ opened: { ...opened, isAgreed: true } });
  await check();
}

/** Takes a text that was typed. */
export function editText(text: string): void {
  const { opened } = useAlgorithm.getState();
  if (opened === null || text === opened.text) return;
  keepDraft(opened.slot, text === opened.shipped ? null : { ...opened, text });
  // The file on the disk has another text from now on.
  useAlgorithm.setState({ opened: { ...opened, text, path: null }, hunted: null, isTyping: true });
  clearTimeout(pause);
  pause = setTimeout(() => void check(), pauseMs);
}

export function resetDraft(): void {
  const opened = useAlgorithm.getState().opened!;
  keepAsEarlier(opened);
  editText(opened.shipped!);
  void check();
  showToast({ level: "info", text: "Your edited code is kept. The Open menu lists it." });
}

labStore.subscribe(({ lab }, before) => {
  const hasChanged = lab?.studio.algorithm?.sha256 !== before.lab?.studio.algorithm?.sha256;
  if (hasChanged && lab?.studio.algorithm && useAlgorithm.getState().opened?.slot === slots.watched)
    void readWatched(false);
});

useAlgorithm.subscribe(({ opened }, before) => {
  if (opened === null || opened === before.opened) return;
  const code = codeOf(opened);
  useAlgorithmDoor.setState({ own: typeof code === "string" ? null : code });
});
