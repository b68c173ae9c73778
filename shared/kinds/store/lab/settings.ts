/** The settings of a cluster of the store: their defaults, how the lab shows them, and its timers at each pace. */
import { z } from "zod";
import type { CommandParams } from "../../../contract/contract.ts";
import { badInput } from "../../../contract/errors.ts";
import { parsedOrRefused } from "../../../contract/handlers.ts";
import { presets } from "../../../contract/state.ts";
import { withoutAbsent } from "../../../fields.ts";
import { slowMembership } from "../membership/presets.ts";
import { membershipSchema, membershipWith } from "../membership/settings.ts";
import { problemOf } from "../replication/quorum.ts";
import { settingsSchema } from "../replication/settings.ts";
import type { Quorum } from "../replication/types.ts";
import { type PaceTimers, roundTripMsMax } from "../../../lab/pacer.ts";
import type { StoreCommand } from "../replica/types.ts";
import { layoutProblems, zoneLatencyMsMax, zoneLayoutSchema } from "../../../faults/zone-layout.ts";
import { numberedNodes } from "../../../lab/kind-lab.ts";
import type { ZoneSettings } from "../../../lab/zones.ts";

const whole = z.number().int().min(0);

export const storeSettingsSchema = z.object({
  kind: z.undefined().optional(),
  preset: z.enum(presets),
  quorum: z.object({ n: whole, r: whole, w: whole }),
  virtualNodes: whole.max(10_000),
  replication: settingsSchema,
  /** Files of the custom merge functions, by name. */
  merges: z.record(z.string(), z.string()),
  /** Files of the users' modules. */
  modules: z.array(z.string()).optional(),
  zones: zoneLayoutSchema.optional(),
  zoneAware: z.boolean().optional(),
  zoneLatencyMs: z.number().min(0).max(zoneLatencyMsMax).optional(),
  /** Only scenarios set this and the two below. */
  gossip: z.boolean().optional(),
  membership: membershipSchema.optional(),
  requestTimeoutMs: z.number().optional(),
});
export type StoreSettings = z.infer<typeof storeSettingsSchema>;

/** The parameter `replication` of `cluster.new`, which the contract leaves to the store. */
export const replicationParams = z.object({ replication: settingsSchema.optional() });

/** Throws LabError. */
export function storeSettingsFor(params: CommandParams<"cluster.new">): StoreSettings {
  const given = { replication: params.replication };
  const { replication = {} } = parsedOrRefused(replicationParams, given, "the parameters of cluster.new");
  return {
    preset: params.preset ?? "lab",
    quorum: quorumFor(params),
    virtualNodes: 150,
    replication: withoutAbsent(replication),
    merges: {},
    ...zoneSettingsFor(params),
  };
}

function zoneSettingsFor(params: CommandParams<"cluster.new">): ZoneSettings {
  const { zones, zoneAware, zoneLatencyMs } = params;
  if (zones === undefined) {
    if ((zoneAware ?? zoneLatencyMs) === undefined) return {};
    const setting = zoneLatencyMs === undefined ? "Zone-aware placement" : "A latency between zones";
    throw badInput(`${setting} needs zones: name some, such as eu-a, eu-b and eu-c.`);
  }
  const nodes = Array.from({ length: numberedNodes(params) }, (_, index) => `node-${index + 1}`);
  const [problem] = layoutProblems(zones, nodes);
  if (problem !== undefined) throw badInput(`These zones are not possible: ${problem.message}.`);
  return withoutAbsent({ zones, zoneAware, zoneLatencyMs });
}

/** Three replicas and quorums of two, as in Dynamo. A cluster of one node can only keep one copy. */
function quorumFor({ nodes, n = nodes === 1 ? 1 : 3, r, w }: CommandParams<"cluster.new">): Quorum {
  const majority = Math.floor(n / 2) + 1;
  const quorum = { n, r: r ?? majority, w: w ?? majority };
  const problem = problemOf(quorum, Number.POSITIVE_INFINITY);
  if (problem !== null) throw badInput(problem);
  return quorum;
}

/** Comparisons of replicas are rarer too: otherwise the one write to follow would be hard to find among them. */
const slow = {
  kind: "retime",
  membership: slowMembership,
  rarity: 4,
  roundTrip: roundTripMsMax,
} satisfies StoreCommand;

export function storeTimers(settings: Pick<StoreSettings, "preset" | "membership">): PaceTimers {
  const membership = membershipWith(settings.preset, settings.membership);
  const real = { kind: "retime", membership, rarity: 1 } satisfies StoreCommand;
  // Probes that are under way still have the short time-out.
  return { real, slow, settleMs: membership.probeInterval };
}
