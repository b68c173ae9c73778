/**
 * The undo stack for Ctrl+Z: it undoes the newest act that still stands.
 *
 * An act that was overtaken, such as the kill of a node that was restarted since, is skipped silently: undoing it would
 * do something that nobody asked for. Acts that cannot be undone are never put on the stack.
 */
import type { LabState } from "../contract/contract.ts";

export interface Undoable {
  /** What the undo will do, as a person would say it: "Restart node-2". */
  readonly label: string;
  /** How things stand after the undo: "node-2 is running again". */
  readonly now: string;
  /** The node whose process or disk the undo changes. */
  readonly node?: string;
  /** Returns false once the act no longer stands. */
  readonly stands: () => boolean;
  readonly undo: () => Promise<void> | void;
}

const depthMax = 50;

export class UndoStack {
  #acts: Undoable[] = [];

  push(act: Undoable): void {
    this.#acts = [...this.#acts, act].slice(-depthMax);
  }

  /** What would be undone next. */
  describe(): Pick<LabState, "undo" | "undoNode"> {
    const next = this.#acts.findLast((act) => act.stands());
    return { undo: next?.label ?? null, ...(next?.node !== undefined && { undoNode: next.node }) };
  }

  /** Undoes the newest act that stands, and returns it. The act leaves the stack even if that fails. */
  async undo(): Promise<Undoable | null> {
    const position = this.#acts.findLastIndex((act) => act.stands());
    const act = this.#acts[position];
    this.#acts = this.#acts.slice(0, Math.max(position, 0));
    if (act === undefined) return null;
    await act.undo();
    return act;
  }
}
