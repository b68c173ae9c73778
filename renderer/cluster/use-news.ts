import type { SessionModel } from "../../shared/trace/state/model.ts";
import type { MemberStatus } from "../../shared/events/names.ts";
import { type News, newsOf } from "../../shared/trace/state/news.ts";
import { shownNodes } from "../base/nodes.ts";
import { usePointed } from "../base/pointed.ts";
import { useAtCursor } from "../base/use-steady-model.ts";

export interface Spread extends News {
  /** Number of nodes that could have heard the news: those that run, without the node that the news is about. */
  readonly of: number;
}

/** How far the news has spread that a lesson is about. Null when no lesson is about news. */
export function useNews(model: SessionModel): Spread | null {
  const about = usePointed(({ show }) => show?.about ?? null);
  const news = useAtCursor(
    ({ eventLog, cursor }) => about && newsOf(eventLog, about, cursor),
    [model, about],
  );
  const listeners = shownNodes(model).filter(({ node, status }) => status === "running" && node !== about);
  return news && { ...news, of: listeners.length };
}

const text: Readonly<Record<MemberStatus, string>> = {
  alive: "is alive",
  suspect: "is suspected",
  dead: "is dead",
  left: "has left",
};

/** "19 of 33 have heard", for places where the chart beside it names the news. */
export const describeCount = ({ heard, of }: Spread): string => `${heard.length} of ${of} have heard`;

/** "19 of 33 nodes have heard that newcomer is alive" */
export const describeSpread = ({ about, heard, of, status }: Spread): string =>
  `${heard.length} of ${of} nodes have heard that ${about} ${text[status]}`;
