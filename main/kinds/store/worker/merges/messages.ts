/** Messages between a node and the process of a merge function. */

/** The first message. */
export interface SandboxSetup {
  readonly source: string;
  /** The name of the file in error messages. */
  readonly file: string;
  readonly callMs: number;
}

export interface ToSandbox {
  readonly id: number;
  readonly a: string;
  readonly b: string;
}

export type FromSandbox =
  | { readonly kind: "ready"; readonly examples: readonly string[] }
  /** The file has no merge function that can be called. `why` continues a sentence that begins with "it". */
  | { readonly kind: "unusable"; readonly why: string }
  | { readonly kind: "merged"; readonly id: number; readonly value: string }
  | { readonly kind: "failed"; readonly id: number; readonly why: string; readonly hasThrown?: true };
