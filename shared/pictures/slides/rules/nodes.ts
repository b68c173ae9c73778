/** The rule that every node that the reason needs is drawn. For a sender without a lane, see ./causes.ts. */
import type { NodeId } from "../../../ids.ts";
import { readerOf } from "../../../kinds/readers.ts";
import { listed } from "../../../text/listed.ts";
import { Diagram } from "../diagram/diagram.ts";
import { filledIn } from "../diagram/fill-in.ts";
import type { Panel } from "../types.ts";
import { onEachSlide, sentencesOf } from "./rule.ts";

export const nodesAreDrawn = onEachSlide((slide) => {
  const panels = slide.panels();
  const nodes = new Set(panels.flatMap(({ origin }) => origin?.shot.eventLog.lanes ?? []));
  const absent = [...nodes].filter((node) => !panels.some((panel) => shows(panel, node)));
  if (absent.length === 0) return [];
  const labels = panels.flatMap(labelsOf);
  const sentences = [...sentencesOf(slide), ...labels];
  const named = absent.filter((node) => sentences.some((sentence) => names(sentence, node)));
  const [whole] = /\b(majorit(y|ies)|quorums?)\b/i.exec(sentences.join(" ")) ?? [];
  return [
    ...named.map((node) => `the words name ${node}, which is not drawn: add it to "lanes"`),
    ...(whole === undefined
      ? []
      : [`readers cannot count the "${whole}" without ${listed(absent)}: draw all nodes`]),
    ...panels.flatMap(unseenVoters),
  ];
});

/** The words that the author has written for the events so far. */
function labelsOf({ origin }: Panel): string[] {
  if (origin === undefined) return [];
  const { shot, say = {} } = origin;
  return Object.entries(say).flatMap(([name, said]) => {
    const event = shot.eventLog.event(shot.labelled(name)?.id ?? 0);
    if (event === undefined) return [];
    const { text = "", note = "" } = filledIn(said, event, shot);
    return [text, note];
  });
}

/** Only in a diagram can an author leave a node out. */
const shows = ({ figure }: Panel, node: NodeId): boolean =>
  !(figure instanceof Diagram) || figure.nodes.includes(node);

/** "A client writes" has an article, and "A writes" has a node. */
const withoutArticles = (sentence: string): string =>
  sentence.replaceAll(/(^|[.:?] )A (?!(\w+s|and|or|can|cannot|must|may|will|still)\b)/g, "$1");

const names = (sentence: string, node: string): boolean =>
  withoutArticles(sentence)
    .split(/[^\w-]+/)
    .includes(node);

/** Nobody knows which bytes made a real server take the lead, so everybody who sent it some may be the reason. */
function unseenVoters({ figure, origin }: Panel): string[] {
  if (!(figure instanceof Diagram) || origin === undefined) return [];
  const { eventLog, start } = origin.shot;
  if (readerOf(eventLog).seesInside) return [];
  const since = (figure.from ?? start).at;
  return figure.story.marks
    .filter(({ isLeading }) => isLeading === true)
    .flatMap(({ node, lead }) =>
      eventLog
        .lane(node)
        .filter(({ type, at }) => type === "receive" && since <= at && at <= lead.at)
        .filter(({ peer }) => eventLog.lanes.includes(peer!) && !figure.nodes.includes(peer!))
        .map(
          ({ peer }) =>
            `${node} takes the lead after messages from ${peer}, whose lane is left out: add ${peer} to "lanes"`,
        ),
    );
}
