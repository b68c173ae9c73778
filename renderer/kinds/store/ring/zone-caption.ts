/** Says what the loss of a zone leaves of each key, or would leave. It is counted over all ranges of the ring. */
import { type Ring, ringSize } from "../../../../shared/kinds/store/ring/ring.ts";
import { ringIn } from "../../../../shared/kinds/store/trace/owners.ts";
import { groupsOf } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { nodeOf } from "../../../../shared/kinds/store/trace/raft/state.ts";
import { memoise } from "../../../../shared/memoise.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { capitalised, percent, plural } from "../../../../shared/text/phrases.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import type { ZoneSituation } from "../../../base/kind-views.ts";

type Left = Pick<ZoneSituation, "zones" | "left">;

/** By N: the share of the ring that each list of owners has. */
const rangesOf = memoise((_ring: Ring) => new Map<number, Map<readonly string[], number>>());

function sharesOf(ring: Ring, n: number): ReadonlyMap<readonly string[], number> {
  const known = rangesOf(ring);
  if (known.has(n)) return known.get(n)!;
  const shares = new Map<readonly string[], number>();
  for (const [index, { position }] of ring.points.entries()) {
    const length = (position - ring.points.at(index - 1)!.position + ringSize) % ringSize;
    const owners = ring.ownersAt(position, n);
    shares.set(owners, (shares.get(owners) ?? 0) + length / ringSize);
  }
  known.set(n, shares);
  return shares;
}

const zonesNamedMax = 3;

/** "in eu-a and eu-b" if exactly their nodes are left. */
function placeOf({ zones, left }: Left): string {
  const names = [...new Set(left.map((node) => zones.get(node)!))];
  const isExact = [...zones].every(([node, zone]) => left.includes(node) === names.includes(zone));
  return isExact && names.length <= zonesNamedMax ? `in ${listed(names)}` : "within reach";
}

const someKeys = (share: number) =>
  share > 1 - 1e-9
    ? "all keys"
    : `${share < 0.01 ? "under 1 %" : percent(Math.min(share, 0.99))} of the keys`;

export function describeReplicas(ring: Ring, n: number, quorum: number, situation: Left): string {
  const { zones, left } = situation;
  const ranges = [...sharesOf(ring, n)];
  const all = ranges[0]![0].length;
  const tooFew = quorum === 1 ? "no replica" : `fewer than ${quorum} replicas`;
  const survival = (stays: (node: string) => boolean) => {
    const counts = ranges.map(([owners]) => owners.filter(stays).length);
    const short = ranges.reduce((sum, [, share], index) => sum + (counts[index]! < quorum ? share : 0), 0);
    return { least: Math.min(...counts), most: Math.max(...counts), short };
  };
  if (ring.nodes.some((node) => !left.includes(node))) {
    const { least, most, short } = survival((node) => left.includes(node));
    if (least < quorum) return `${capitalised(someKeys(short))} have ${tooFew} ${placeOf(situation)}.`;
    return `Every key still has ${least < most ? "at least " : ""}${least} of its ${plural(all, "replica")} ${placeOf(situation)}.`;
  }
  const [worst] = [...new Set(zones.values())]
    .map((zone) => ({ zone, ...survival((node) => zones.get(node) !== zone) }))
    .sort((a, b) => b.short - a.short || a.least - b.least);
  const { zone, least, short } = worst!;
  return least < quorum
    ? `Losing ${zone} would leave ${someKeys(short)} with ${tooFew}.`
    : `If any zone is lost, every key keeps ${least} of its ${plural(all, "replica")}.`;
}

/** Of the group that is worst off. */
function describeVoters(groups: readonly (readonly string[])[], situation: ZoneSituation): string | null {
  const { zones, left } = situation;
  const isWhole = groups.flat().every((node) => left.includes(node));
  const losses = isWhole ? [...new Set(zones.values())] : [null];
  const [worst] = groups
    .flatMap((voters) =>
      losses.map((zone) => {
        const { length } = voters.filter((node) => left.includes(node) && zones.get(node) !== zone);
        return {
          zone,
          count: `${length} of ${plural(voters.length, "voter")}`,
          lead: 2 * length - voters.length,
        };
      }),
    )
    .sort((a, b) => a.lead - b.lead);
  if (worst === undefined) return null;
  const { zone, count, lead } = worst;
  if (!isWhole) return `Raft has ${count} ${placeOf(situation)}: ${lead > 0 ? "a" : "no"} majority.`;
  return lead > 0
    ? `If any zone is lost, Raft keeps a majority of its voters.`
    : `Losing ${zone} would leave ${count}: no majority.`;
}

export function describeZones(
  model: SessionModel,
  situation: ZoneSituation,
  usesRaft: boolean,
): string | null {
  if (situation.left.length === 0) return null;
  if (usesRaft)
    return describeVoters(
      groupsOf(model).map(({ configuration }) => configuration.voters.map(nodeOf)),
      situation,
    );
  const { n = 0, r = 0, w = 0, virtualNodes = 0 } = model.replication ?? {};
  const ring = virtualNodes > 0 ? ringIn(model) : null;
  return ring === null || ring.nodes.length < 2 ? null : describeReplicas(ring, n, Math.max(r, w), situation);
}
