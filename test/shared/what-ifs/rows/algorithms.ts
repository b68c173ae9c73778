/** Reads the outputs and the last labels of an algorithm's nodes. ../papers.ts has the results of the nine papers. */
import { textsAt } from "../results.ts";
import { allNodes, checkedBy, nodesUpInBoth } from "./reader.ts";

export const outputs = checkedBy({
  subjects: allNodes,
  read: ({ record }, { node }) => ({ value: textsAt(record.events, node!, "output") }),
});

/** The node's own label in the end. Null when it still changes after the slides have ended. */
export const labels = checkedBy({
  subjects: nodesUpInBoth,
  read({ record, eventLog }, { node }) {
    const isChanging =
      textsAt(record.events, node!, "label").length > textsAt(eventLog.all, node!, "label").length;
    const { label = "" } = record.final.find((view) => view.node === node) as { label?: string };
    return { value: isChanging ? null : label };
  },
});
