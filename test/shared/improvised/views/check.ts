/** Cluster, ring, Merkle diff, Raft logs and the key's inspector, for the subject and moment of each row of the outline. */
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { Check } from "../checks.ts";
import { historyOf } from "../picture.ts";
import type { Session } from "../session.ts";
import { type Given, judge } from "./rules.ts";
import { see } from "./see.ts";
import { Truth } from "./truth.ts";

/** Of the rows that are folded into another, one in so many is looked at. */
const sampled = 10;

function momentsOf(session: Session): (Given & { readonly title: string })[] {
  const { events } = session;
  const truth = new Truth(events);
  return outlineOf(historyOf(session))
    .rows.flatMap((row) => [row, ...(row.rows ?? []).filter((_, index) => index % sampled === 0)])
    .map(({ subject, title, at }) => ({ events, truth, subject, title, at: subject.span?.to ?? at }));
}

export const check: Check = (session) =>
  momentsOf(session).flatMap((given) =>
    judge(see(historyOf(session), given.subject, given.at), given).map(
      (finding) => `${finding}, at “${given.title}” ${given.at}`,
    ),
  );
