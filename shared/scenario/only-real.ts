/** The kinds of node that have no `step`, so that the simulator cannot run them. */
import { formatOf } from "../kinds/formats.ts";
import type { NamedKind } from "./format.ts";

/** Null for a kind that can be simulated; otherwise a sentence that says what to do. */
export const whyOnlyReal = (cluster: NamedKind): string | null => formatOf(cluster).onlyReal ?? null;

export const isOnlyReal = (cluster: NamedKind): boolean => whyOnlyReal(cluster) !== null;
