/** The links that the link form acts on, and what it changes of them. */
import { type LinkSettings, restingLink } from "../../shared/contract/state.ts";
import { changedSettings } from "./describe-link.ts";

export interface LinkScope {
  readonly kind: "pair" | "groups" | "all";
  readonly from: string;
  readonly to: string;
  /** Whether a pair includes the link back. */
  readonly isBothWays: boolean;
  readonly groups: readonly [readonly string[], readonly string[]];
}

interface Ends {
  readonly from: string;
  readonly to: string;
}

const between = (sources: readonly string[], targets: readonly string[]): Ends[] =>
  sources.flatMap((from) => targets.filter((to) => to !== from).map((to) => ({ from, to })));

export function linksIn({ kind, from, to, isBothWays, groups }: LinkScope, nodes: readonly string[]): Ends[] {
  if (kind === "all") return between(nodes, nodes);
  const [one, other] = kind === "groups" ? groups : [[from], [to]];
  return [...between(one, other), ...(kind === "groups" || isBothWays ? between(other, one) : [])];
}

/** Each setting in which all links agree. The others have their default. */
export function commonSettings(all: readonly LinkSettings[]): LinkSettings {
  const [first = restingLink] = all;
  const differences = all.map((each) => changedSettings(each, first));
  const common = Object.entries(first).filter(([name]) => differences.every((each) => !(name in each)));
  return { ...restingLink, ...Object.fromEntries(common) };
}

/** Those of the wanted settings that change at least one link. */
export const neededChanges = (
  all: readonly LinkSettings[],
  wanted: Partial<LinkSettings>,
): Partial<LinkSettings> =>
  Object.assign({}, ...all.map((each) => changedSettings(each, { ...each, ...wanted })));
