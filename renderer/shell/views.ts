/** The views of the lab, each declared once. Layout, palette, menu and lecture mode read this list. */
import type { Content, Part, View, ViewId } from "../base/view.ts";
import { ClusterMap } from "../cluster/cluster-map.tsx";
import { LinkMatrix } from "../cluster/link-matrix.tsx";
import { Members } from "../cluster/members.tsx";
import { Statistics } from "../cluster/statistics.tsx";
import { EventLogView } from "../data/event-log.tsx";
import { ChartView } from "../requests/chart-view.tsx";
import { SqlPanel } from "../sql/sql-panel.tsx";
import { StoragePanel } from "../storage/storage-panel.tsx";
import type { Contents } from "./contents.ts";
import { kindViews } from "../kinds/index.ts";

const events: View = {
  id: "events",
  title: "Events",
  named: "the events",
  keywords: "list table",
  usual: { when: "lacksKeys", rank: 6 },
  parts: [
    { id: "log", title: "Log", named: "the log of events", keywords: "list table", Content: EventLogView },
    {
      id: "sql",
      title: "SQL",
      named: "SQL",
      keywords: "query select events",
      needs: ["lab"],
      Content: SqlPanel,
    },
  ],
};

export const views: readonly View[] = [
  {
    id: "cluster",
    title: "Cluster",
    named: "the cluster",
    keywords: "map nodes",
    needs: ["cluster"],
    usual: { when: "cluster", rank: 1 },
    Content: ClusterMap,
    parts: [
      {
        id: "links",
        title: "Links",
        named: "the links",
        keywords: "network delay loss",
        Content: LinkMatrix,
      },
      {
        id: "members",
        title: "Beliefs",
        named: "the members' beliefs",
        keywords: "gossip suspect alive dead",
        needs: ["membership"],
        Content: Members,
      },
      {
        id: "statistics",
        title: "Statistics",
        named: "the statistics",
        keywords: "messages rates lost",
        Content: Statistics,
      },
    ],
  },
  ...new Set(kindViews.flatMap((kind) => kind.views ?? [])),
  {
    id: "storage",
    title: "Storage",
    named: "the storage",
    keywords: "disk log records snapshots",
    needs: ["storage", "files"],
    Content: StoragePanel,
  },
  {
    id: "chart",
    title: "Requests",
    named: "the request chart",
    keywords: "latency failures availability",
    needs: ["cluster"],
    Content: ChartView,
  },
  events,
];

export const viewIds = [...views, ...views.flatMap(({ parts = [] }) => parts)].map(({ id }) => id);

export const isOffered = ({ needs = [] }: Pick<View, "needs">, contents: Contents): boolean =>
  needs.every((need) => contents[need]);

/** The usual views as something to open. They are the first tab, except by hand, where the waiting messages are. */
export const overviewId: ViewId = "overview";

const tabIds: readonly ViewId[] = ["storage", "chart", "keys", "events"];

export const hasTab = ({ id }: View): boolean => tabIds.includes(id);

/** The views of this session that have a tab, in the order of their tabs. Only keys, programs and servers have clients. */
export const tabViews = (contents: Contents): readonly View[] =>
  tabIds
    .map(viewWith)
    .filter(
      (view) => isOffered(view, contents) && (view.id !== "chart" || contents.keys || contents.foreign),
    );

const usualMax = 3;

/** The views below the timeline while none is open. A session that fits none has its events there. */
export function usualViews(contents: Contents): readonly View[] {
  const fitting = views.filter(
    (view) => view.usual && contents[view.usual.when] && isOffered(view, contents),
  );
  const chosen = fitting.toSorted((a, b) => a.usual!.rank - b.usual!.rank).slice(0, usualMax);
  return chosen.length === 0 ? [events] : fitting.filter((view) => chosen.includes(view));
}

export const viewWith = (id: ViewId): View =>
  views.find((view) => view.id === id || view.parts?.some((part) => part.id === id))!;

export interface OpenView {
  readonly view: View;
  /** The parts that this session has. */
  readonly parts: readonly Part[];
  readonly part: Part | undefined;
}

/** The view that an id opens, with its part. Null when the session has no such view. */
export function openViewOf(id: ViewId | null, contents: Contents): OpenView | null {
  if (id === null || id === overviewId) return null;
  const view = viewWith(id);
  if (!isOffered(view, contents)) return null;
  const parts = (view.parts ?? []).filter((part) => isOffered(part, contents));
  return { view, parts, part: parts.find((part) => part.id === id) ?? parts[0] };
}

/** The one thing that an id names, without what stands beside it. */
export function shownAlone(id: ViewId): Content {
  const { Presented, Content, parts = [] } = viewWith(id);
  return parts.find((part) => part.id === id)?.Content ?? Presented ?? Content ?? parts[0]!.Content;
}
