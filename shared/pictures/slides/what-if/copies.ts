/** The topic of what the running nodes hold of a key in the end. */
import type { NodeId } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { isLocal } from "../../../events/typed.ts";
import { byNode, type Result, type Runs, type SettledRun, type Topic, upInBoth } from "./topic.ts";
import { listedOr, withVerb } from "./words.ts";

export const copyTopics = (
  runs: Runs,
  key: string,
  held: (run: SettledRun, node: NodeId) => Result<readonly string[]>,
): Topic[] =>
  byNode(runs, upInBoth(runs), held, (nodes) => ({
    about: { kind: "copies", key, nodes },
    name: `${runs.short(key)} at ${listed(nodes)} in the end`,
    cell: (values) => listedOr(values.map(runs.quoted)),
    sentence: (values) =>
      `In the end, ${withVerb(nodes, "holds")} ${listedOr(values.map(runs.quoted))} for ${runs.short(key)}`,
    answers: (event) =>
      event.key === key && nodes.includes(event.node) && isLocal(event, "stored", "discarded"),
  }));
