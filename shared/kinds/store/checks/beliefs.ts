/**
 * A node never takes back what it believes about a member. Within one life of a node, its beliefs about a member are
 * ordered by incarnation, then alive < suspect < dead < left, and each belief must be above the one before it. A dead
 * member comes back with a higher incarnation or not at all. If this fails, an old rumour can bring a dead member back.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM", §4.2.
 */
import { plural } from "../../../text/phrases.ts";
import type { TraceEvent } from "../../../events/event.ts";
import { refOf } from "../../../checks/recorded/event-refs.ts";
import type { Verdict } from "../../../checks/types.ts";
import { verdictsOf } from "../../../checks/describe.ts";
import { detailOf } from "../../../events/typed.ts";

const checker = "beliefs";

const ranks: Readonly<Record<string, number>> = { alive: 0, suspect: 1, dead: 2, left: 3 };

interface Belief {
  readonly status: string;
  readonly incarnation: number;
  readonly event: TraceEvent;
}

/** `events` must be in the program order of each node. */
export function checkBeliefs(events: readonly TraceEvent[]): Verdict {
  const beliefs = new Map<string, Belief>();
  let changes = 0;
  for (const event of events) {
    if (event.name !== "member" || event.op !== "membership") continue;
    const { about, status, incarnation, previous } = detailOf(event, "member");
    if (about === undefined || status === undefined || incarnation === undefined) continue;
    changes += 1;
    const place = `${event.node} ${event.life} ${about}`;
    const before = beliefs.get(place);
    beliefs.set(place, { status, incarnation, event });
    // A member that left is forgotten after a while. Later news about it then counts as the first.
    const isFirst = before === undefined || previous === null;
    if (isFirst || isAbove({ status, incarnation }, before)) continue;
    return verdictsOf(checker, changes).invalid(
      `${event.node} reverted the status of ${about} without a higher incarnation.`,
      [],
      [
        `${event.node} saw ${about} as ${before.status} with incarnation ${before.incarnation}.`,
        `Then ${event.node} saw ${about} as ${status} with incarnation ${incarnation}, which does not override the earlier status.`,
        "A suspected or dead member becomes alive again only with a higher incarnation, which only the member itself issues.",
      ],
      [before.event, event].map(refOf),
    );
  }
  return verdictsOf(checker, changes).valid(`${plural(changes, "belief")}: none was ever taken back.`);
}

function isAbove(belief: Pick<Belief, "status" | "incarnation">, before: Belief): boolean {
  if (belief.incarnation !== before.incarnation) return belief.incarnation > before.incarnation;
  return (ranks[belief.status] ?? 0) > (ranks[before.status] ?? 0);
}
