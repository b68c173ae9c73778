/** The field `finding` of a broken property of an algorithm: the facts that its text states. */
import { boolean, optional, text } from "./schema.ts";
import { whole } from "./variants.ts";

export type PropertyFinding = {
  /** False when the property has thrown. */
  readonly isFalse: boolean;
  /** It is false, and one of those under `atEnd`. */
  readonly isFalseAtEnd: boolean;
  /** No single step has made it false, so the proof has only the last step of each node. */
  readonly blamesNoStep: boolean;
  /** How all nodes stood: "A: inside; B: inside; C: idle." Or else the sentence of the mistake. */
  readonly reason: string;
};

export const finding = optional(
  whole({ isFalse: boolean, isFalseAtEnd: boolean, blamesNoStep: boolean, reason: text }),
);
