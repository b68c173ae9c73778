/** The cluster of a scenario whose nodes are programs: its settings, and its clients. */
import type { NodeId } from "../../../ids.ts";
import { type ProgramSettings, programSettingsSchema } from "../settings.ts";
import type { Scenario } from "../../../scenario/schema.ts";

type Cluster = Scenario["cluster"];

/** With the defaults. Parsing has checked them. */
export const programSettingsOf = ({ settings }: Pick<Cluster, "settings">): ProgramSettings =>
  programSettingsSchema.parse(settings);

export interface LoadClient {
  readonly client: string;
  readonly node: NodeId;
}

/** c1, c2 and so on, spread evenly over the nodes. Without a load, each node has one for the final request. */
export const clientsOf = ({ cluster: { nodes }, load }: Scenario): LoadClient[] =>
  Array.from({ length: load?.clients ?? nodes.length }, (_, index) => ({
    client: `c${index + 1}`,
    node: nodes[index % nodes.length]!,
  }));
