/** The cluster of a scenario whose nodes are real servers. */
import { isSystemKind } from "../kind.ts";
import type { Scenario } from "../../../scenario/schema.ts";

export const isSystem = ({ kind }: Pick<Scenario["cluster"], "kind">): boolean => isSystemKind(kind);
