/** Says what the loss of a zone leaves of each key, or would leave, as the model of availability has it. */
import {
  type Availability,
  availabilityIn,
  type Protocol,
} from "../../../../shared/kinds/store/trace/availability/availability.ts";
import type { Outcome } from "../../../../shared/kinds/store/trace/availability/outcome.ts";
import { type Shares, sharesOf } from "../../../../shared/kinds/store/trace/availability/shares.ts";
import { afterFailures } from "../../../../shared/kinds/store/trace/availability/situation.ts";
import { describeDoubt, describeShares } from "../../../../shared/kinds/store/trace/availability/words.ts";
import { Cache, oncePer } from "../../../../shared/memoise.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { asSentence, plural } from "../../../../shared/text/phrases.ts";
import type { ZoneSituation } from "../../../base/kind-views.ts";

type Zones = ZoneSituation["zones"];
type Sight = Pick<ZoneSituation, "zones" | "side">;

const zonesNamedMax = 3;

/** "in eu-a and eu-b" if these are exactly their nodes, and not all nodes. */
function placeOf(zones: Zones, nodes: readonly string[]): string | null {
  const names = [...new Set([...zones].flatMap(([node, zone]) => (nodes.includes(node) ? zone : [])))];
  const isExact = [...zones].every(([node, zone]) => nodes.includes(node) === names.includes(zone));
  return isExact && nodes.length < zones.size && names.length <= zonesNamedMax ? `in ${listed(names)}` : null;
}

const only = <Is extends Outcome["is"]>({ outcomes }: Shares, is: Is): Extract<Outcome, { is: Is }>[] =>
  outcomes.filter((outcome): outcome is Extract<Outcome, { is: Is }> => outcome.is === is);

/** The fewest and the most replicas or voters that respond, among the requests that work. */
function respondingIn(shares: Shares): { least: number; most: number; of: number } {
  const counts = only(shares, "working").toSorted((a, b) => a.responding.length - b.responding.length);
  return {
    least: counts[0]?.responding.length ?? 0,
    most: counts.at(-1)?.responding.length ?? 0,
    of: counts[0]?.of ?? 0,
  };
}

/** "1 of 3 voters", if a group has no majority. */
function minorityIn(shares: Shares): string | undefined {
  const [short] = only(shares, "failing").flatMap(({ failure }) =>
    failure.kind === "majority" ? failure : [],
  );
  return short && `${short.responding} of ${plural(short.of, "voter")}`;
}

const needsFallbacks = ({ situation: { isSloppy, replication } }: Availability, least: number): boolean =>
  isSloppy && least < Math.max(replication.r, replication.w);

function describePresent(
  availability: Availability,
  protocol: Protocol,
  { zones, side }: Sight,
): string | null {
  const shares = sharesOf(
    availability,
    protocol,
    availability.situation.running.filter((node) => side.includes(node)),
  );
  const [ofSide, minority] = [placeOf(zones, side), minorityIn(shares)];
  if (minority !== undefined) return `Raft has ${minority} ${ofSide ?? "within reach"}: no majority.`;
  const failures = describeShares(shares, protocol, "fail");
  if (failures !== null) return asSentence(ofSide === null ? failures : `${ofSide}, ${failures}`);
  const [unknown] = only(shares, "unknown");
  if (unknown !== undefined) return `Availability is not known: ${describeDoubt(unknown.doubt)}.`;
  const { least, most, of } = respondingIn(shares);
  if (only(shares, "working").every((outcome) => outcome.responding.length === outcome.of)) return null;
  const place = placeOf(zones, protocol === "raft" ? side : shares.responding) ?? "within reach";
  if (protocol === "raft") return `Raft has ${least} of ${plural(of, "voter")} ${place}: a majority.`;
  if (needsFallbacks(availability, least))
    return "Every key can still be read and written, some only with fallback nodes.";
  return `Every key still has ${least < most ? "at least " : ""}${least} of its ${plural(of, "replica")} ${place}.`;
}

/** Of the zone whose loss would do the most harm. */
function describeLoss(availability: Availability, protocol: Protocol, zones: Zones): string {
  const losses = [...Map.groupBy(zones.keys(), (node) => zones.get(node)!)].map(([zone, nodes]) => {
    const shares = sharesOf(availabilityIn(afterFailures(availability.situation, nodes)), protocol);
    return { zone, shares, harm: shares.failing.read + shares.failing.write, ...respondingIn(shares) };
  });
  const { zone, shares, least, of } = losses.toSorted((a, b) => b.harm - a.harm || a.least - b.least)[0]!;
  const minority = minorityIn(shares);
  if (minority !== undefined) return `Losing ${zone} would leave ${minority}: no majority.`;
  const failures = describeShares(shares, protocol, "would fail");
  if (failures !== null) return `Without ${zone}, ${failures}.`;
  // An election is expected after the loss of a leader.
  const unknown = losses
    .flatMap((loss) => only(loss.shares, "unknown"))
    .find(({ doubt }) => doubt.kind !== "election");
  if (unknown !== undefined)
    return `It is not known whether a zone may be lost: ${describeDoubt(unknown.doubt)}.`;
  if (protocol === "raft") return "If any zone is lost, Raft keeps a majority of its voters.";
  return needsFallbacks(availability, least)
    ? "If any zone is lost, every key can be read and written, some only with fallback nodes."
    : `If any zone is lost, every key keeps ${least} of its ${plural(of, "replica")}.`;
}

const captionsOf = oncePer((_availability: Availability) => new Cache<string>(4));

export function describeZones(availability: Availability, protocol: Protocol, sight: Sight): string | null {
  const { zones, side } = sight;
  if (side.length === 0 || zones.size < 2) return null;
  return captionsOf(availability).of(
    `${protocol} ${side.join()} ${[...zones].join()}`,
    () => describePresent(availability, protocol, sight) ?? describeLoss(availability, protocol, zones),
  );
}
