/** Opens the Algorithm tab. The tab loads lazily, so callers store a pending request. */
import { type ReactNode, useEffect, useState } from "react";
import { create } from "zustand";
import { registerCommands, type WindowCommand } from "./commands.ts";
import { pageStorage } from "./host/page-storage.ts";
import { type Example, kindPlace } from "./kind-views.ts";
import { labStore } from "./store.ts";

export interface LessonRun {
  readonly name: string;
  /** The text of its scenario. */
  readonly scenario: string;
  readonly seed: number;
}

export type AlgorithmWish =
  | { readonly kind: "shipped"; readonly name: string; readonly lesson?: LessonRun }
  /** Code from elsewhere. It is shown, and runs only when the user agrees. `path` is its place on the lab's computer. */
  | {
      readonly kind: "foreign";
      readonly file: string;
      readonly text: string;
      readonly path?: string | undefined;
    }
  /** The file that the lab watches. */
  | { readonly kind: "watched" };

interface AlgorithmDoor {
  readonly wish: AlgorithmWish | null;
  /** What is open: the name of a shipped algorithm, or one of `slots`. Null until the first one, when the place has no tab. */
  readonly slot: string | null;
  /** What lecture mode shows of the place, if its mode has a view of its own for that. */
  readonly lectureView: ReactNode;
  /** The open code, unless it is a shipped algorithm that is unchanged. A link has to carry it. */
  readonly own: { readonly file: string; readonly text: string } | null;
}

/** A copy of a user's file that the browser keeps, and the file on the lab's disk. No shipped algorithm has such a name. */
export const slots = { copy: ".copy", watched: ".watched" } as const;

const slotKey = "lightcone.algorithm.open";
const storage = typeof window === "undefined" ? null : pageStorage("sessionStorage");

export const useAlgorithmDoor = create<AlgorithmDoor>()(() => ({
  wish: null,
  own: null,
  slot: storage?.getItem(slotKey) ?? null,
  lectureView: null,
}));

/** The tab of the place stays over a reload. */
export function keepSlot(slot: string): void {
  useAlgorithmDoor.setState({ slot });
  try {
    storage?.setItem(slotKey, slot);
  } catch {
    // The drafts are kept elsewhere, and that place says when the browser refuses.
  }
}

export function openAlgorithm(wish: AlgorithmWish): void {
  const slot = wish.kind === "shipped" ? wish.name : wish.kind === "watched" ? slots.watched : slots.copy;
  useAlgorithmDoor.setState({ wish, slot });
  labStore.setState({ lecture: "off" });
  labStore.getState().openPlace("algorithm");
}

/** An exported page has none. */
const loadShipped = async (): Promise<Example[]> =>
  labStore.getState().isPage ? [] : ((await kindPlace("algorithm")?.examples()) ?? []);

/** Empty until they are loaded. */
export function useShippedAlgorithms(): readonly Example[] {
  const [list, setList] = useState<readonly Example[]>([]);
  useEffect(() => void loadShipped().then(setList), []);
  return list;
}

const commandOf = ({ name, title }: Example): WindowCommand => ({
  id: `code.${name}`,
  title: `Algorithm: ${title}`,
  group: "Algorithm",
  keywords: `${name} code edit`,
  slides: "too",
  run: () => openAlgorithm({ kind: "shipped", name }),
});

/** Lets the palette find each shipped algorithm. Returns their number, once their commands are registered. */
export function useAlgorithmCommands(): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const add = (list: readonly Example[]) => {
      registerCommands(list.map(commandOf));
      setCount(list.length);
    };
    void loadShipped().then(add);
  }, []);
  return count;
}
