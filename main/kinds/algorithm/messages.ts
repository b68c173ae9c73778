/** Messages between a guarded worker, its watchdog, and the thread that runs a user's code. */
import type { CodeError } from "../../../shared/guard/types.ts";

/** Where the user's code is. */
export interface Place {
  readonly file: string;
  /** Null while the file is compiled. */
  readonly line: number | null;
  /** The part of the definition that was called, such as "on.ASK". */
  readonly part: string | null;
}

export type ToWatchdog =
  | { readonly kind: "start"; readonly entry: string; readonly workerData: unknown }
  | { readonly kind: "message"; readonly message: unknown };

export type FromWatchdog =
  | { readonly kind: "message"; readonly message: unknown }
  /** Sent ahead, because the process may die without another word. Null when the long call has returned. */
  | { readonly kind: "place"; readonly place: Place | null }
  | { readonly kind: "hung"; readonly seconds: number }
  | { readonly kind: "full" }
  | ({ readonly kind: "mistake" } & Pick<CodeError, "file" | "line" | "reason">)
  | { readonly kind: "failed"; readonly why: string };

/** The thread tells its watchdog which file it runs. `parts` has the functions of the definition by their first lines. */
export interface Loading {
  readonly loading: { readonly file: string; readonly parts: ReadonlyMap<number, string> };
}

/** The key of the beacon (shared/guard/types.ts) in the thread's environment data. */
export const beaconKey = "lightcone beacon";

/** The beacon's line while a file is compiled. */
export const compilingLine = -1;
