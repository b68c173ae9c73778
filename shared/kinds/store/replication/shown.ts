/** The values of a key that clients see. */
import { liveValues } from "../../../clock/dotted.ts";
import type { OperationResult } from "./types.ts";

/** One value, or several concurrent ones. Empty when the key is absent or deleted. */
export const valuesShown = ({
  values,
  state,
}: Pick<OperationResult, "values" | "state">): readonly string[] => values ?? liveValues(state);
