/** The text of the sketch. The browser keeps it over a reload, together with the sketches that it replaced. */
import { z } from "zod";
import { create } from "zustand";
import { readKept, writeKept } from "../base/host/kept.ts";
import { showToast } from "../base/toasts.ts";

const keptSchema = z.object({
  text: z.string(),
  /** The name of the file that the text came from; null for a text that was typed. */
  file: z.string().nullable(),
});
export type KeptSketch = z.infer<typeof keptSchema>;

interface SketchStore extends KeptSketch {
  /** The sketches that others replaced, newest first. */
  readonly earlier: readonly KeptSketch[];
  /** Counts the sketches that were opened. It stays the same while one is edited. */
  readonly opened: number;
}

const keys = { open: "lightcone.sketch.1", earlier: "lightcone.sketches.1" };
const earlierMax = 20;

const readOpen = () => readKept(keys.open, keptSchema, { text: "", file: null });
const readEarlier = () => readKept(keys.earlier, z.array(keptSchema), []);

export const useSketch = create<SketchStore>()(() => ({ ...readOpen(), earlier: readEarlier(), opened: 0 }));

const write = (key: string, value: unknown) => writeKept(key, value, "the sketch");

function keepAsEarlier({ text, file }: KeptSketch): void {
  if (text.trim() === "") return;
  // Another tab may have kept earlier sketches too.
  const all = [{ text, file }, ...readEarlier(), ...useSketch.getState().earlier];
  const earlier = all
    .filter((sketch, index) => all.findIndex((other) => other.text === sketch.text) === index)
    .slice(0, earlierMax);
  useSketch.setState({ earlier });
  write(keys.earlier, earlier);
}

/** The text that this tab last saw in the storage. Any other text there was typed in another tab. */
let storedText = useSketch.getState().text;

function keep(sketch: KeptSketch, opened: number): void {
  const stored = readOpen();
  if (stored.text !== storedText) keepAsEarlier(stored);
  useSketch.setState({ ...sketch, opened });
  write(keys.open, sketch);
  storedText = readOpen().text;
}

export const sketchText = (): string => useSketch.getState().text;

/** Changes the text of the open sketch, as typing and drawing do. */
export function editSketchText(text: string): void {
  const { file, opened } = useSketch.getState();
  keep({ text, file }, opened);
}

/** Opens another sketch, as a file or a link does. The one that was open stays among the earlier ones. */
export function setSketchText(given: string, file: string | null = null): void {
  const text = given.replace(/^\uFEFF/, "").replaceAll(/\r\n?/g, "\n");
  const before = useSketch.getState();
  if (text === before.text) return keep({ text, file: file ?? before.file }, before.opened + 1);
  keepAsEarlier(before);
  keep({ text, file }, before.opened + 1);
  if (before.text.trim() === "") return;
  showToast({
    level: "info",
    text: "The sketch that was open is kept. The Open menu lists it.",
    action: { label: "Go back to it", run: () => setSketchText(before.text, before.file) },
  });
}
