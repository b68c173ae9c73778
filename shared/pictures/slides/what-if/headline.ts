/** The headline of a what-if: what one row says of the changed run, and what the lesson had instead. */
import type { NodeId } from "../../../ids.ts";
import { isSameJson } from "../../../text/canonical.ts";
import { type Comparison, differsInValue, type Row } from "./comparison.ts";
import { listedOr, waitText, withVerb } from "./words.ts";

interface Headline {
  /** "All three abort." */
  readonly headline: string;
  /** "In the lesson, they commit." Null when the row does not differ. */
  readonly instead: string | null;
  /** The rows that it tells, the given one first. */
  readonly rows: readonly Row[];
}

/** The other rows that now say the same of other nodes. They stand apart only because the lesson's results differ. */
function alikeWith(row: Row, rows: readonly Row[]): Row[] {
  const { about, ofNodes } = row.topic;
  if (ofNodes === undefined) return [];
  return rows.filter(
    (other) =>
      other !== row &&
      other.topic.about.kind === about.kind &&
      other.topic.about.key === about.key &&
      other.difference === row.difference &&
      isSameJson(other.right.value, row.right.value),
  );
}

const nodesOf = ({ topic }: Row): readonly NodeId[] => topic.about.nodes!;

function ofValue(row: Row, { rows: all, runs }: Comparison): Headline {
  const { topic, left, right } = row;
  const rows = [row, ...alikeWith(row, all)];
  if (rows.length === 1)
    return {
      headline: `${topic.sentence(right.value)}.`,
      instead: `In the lesson, ${topic.instead(left.value, right.value)}.`,
      rows,
    };
  const nodes = runs.left.record.nodes.filter((node) => rows.flatMap(nodesOf).includes(node));
  const clauses = rows.map((each) => withVerb(nodesOf(each), topic.ofNodes!.predicate(each.left.value)));
  return {
    headline: `${topic.ofNodes!.sentence(nodes, right.value)}.`,
    instead: `In the lesson, ${clauses.join("; ")}.`,
    rows,
  };
}

export function headlineOf(row: Row, comparison: Comparison): Headline {
  if (differsInValue(row)) return ofValue(row, comparison);
  const { topic, left, right, difference } = row;
  const sentence = topic.sentence(right.value);
  const told = (headline: string, instead: string | null = null): Headline => ({
    headline,
    instead,
    rows: [row],
  });
  if (difference === "time")
    return told(
      `${sentence} as before, but ${waitText(right.waitedMs)}.`,
      `In the lesson: ${waitText(left.waitedMs)}.`,
    );
  if (difference === "quorum") {
    const [before, now] = [left, right].map(
      ({ quorum = [] }) => `${topic.quorumWords} ${listedOr(quorum, "no node")}`,
    );
    return told(`${sentence} as before, but ${now}.`, `In the lesson: ${before}.`);
  }
  if (comparison.rows[0]!.difference === "none") return told(`The same outcome. ${sentence}.`);
  return told(row.isAsked ? `The same answer. ${sentence}.` : `${sentence}, as before.`);
}
