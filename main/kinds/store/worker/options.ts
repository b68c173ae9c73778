/** The options of a node of the store. */
import { virtualNodesMax } from "../../../../shared/kinds/store/ring/ring.ts";
import { z } from "zod";
import { presets } from "../../../../shared/contract/state.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { membershipSchema, membershipWith } from "../../../../shared/kinds/store/membership/settings.ts";
import type { MembershipConfig } from "../../../../shared/kinds/store/membership/types.ts";
import {
  parseMergeFile,
  problemOfSettings,
  replicationDefaults,
  settingsSchema,
} from "../../../../shared/kinds/store/replication/settings.ts";
import { shown } from "../../../../shared/text/settings/shape.ts";
import { zoneName } from "../../../../shared/text/settings/terms.ts";
import { userPath } from "../../../files/path.ts";
import {
  address,
  nodeOptions,
  oneOf,
  OptionsError,
  parsedBy,
  parseOptions,
  settingsTyped,
  type TypedFlags,
  wholeNumber,
} from "../../../worker/options.ts";

export const replicationTyped = (written: string) =>
  settingsTyped("--replication", '{"sloppy": true}', settingsSchema, written);
const membershipTyped = (written: string) =>
  settingsTyped("--membership", '{"probeInterval": "100ms"}', membershipSchema, written);

function zoneTyped(written: string): string {
  const { error } = zoneName.safeParse(written);
  if (error) throw new OptionsError(`--zone ${error.issues[0]!.message}, not ${shown(written)}.`);
  return written;
}

const mergeFile = parsedBy((written) => {
  const file = parseMergeFile(written);
  if (file === null) {
    throw new OptionsError(`--merge must be like union=path/to/union.js, not ${shown(written)}.`);
  }
  try {
    return { ...file, path: userPath(file.path) };
  } catch (error) {
    throw new OptionsError(`--merge: ${(error as Error).message}`);
  }
});

const schema = nodeOptions
  .safeExtend({
    seeds: z.array(address("--seed-node", "localhost:8081")).default([]),
    existingCluster: z.boolean().default(false),
    newCluster: z.boolean().default(false),
    zone: parsedBy(zoneTyped).optional(),
    autoCleanup: z.boolean().default(false),
    gossip: z.boolean().default(true),
    preset: oneOf("--preset", presets).default("lan"),
    /** Single values that replace those of the preset. */
    membership: parsedBy(membershipTyped).default({}),
    /** Single settings of replication by their names, as typed or already parsed. */
    replication: parsedBy(replicationTyped).default({}),
    /** Custom merge functions, by name. */
    merges: z.array(mergeFile).default([]),
    /** Files of the users' modules. */
    modules: z.array(z.string()).default([]),
    n: wholeNumber("--n", 1, 999).default(3),
    r: wholeNumber("--r", 1, 999).default(2),
    w: wholeNumber("--w", 1, 999).default(2),
    /** Allows R + W of N or less. */
    allowStaleReads: z.boolean().default(false),
    virtualNodes: wholeNumber("--virtual-nodes", 1, virtualNodesMax).default(150),
  })
  .superRefine((options, context) => {
    const refuse = (message: string) => context.addIssue({ code: "custom", message });
    const { n, r, w, allowStaleReads: staleReads } = options;
    if (r > n || w > n) refuse(`--r and --w must not be larger than --n (n=${n}, r=${r}, w=${w}).`);
    else if (r + w <= n && !staleReads)
      refuse(
        `--r plus --w must be larger than --n, or reads miss writes (n=${n}, r=${r}, w=${w}); use --allow-stale-reads if that is intended.`,
      );
    const problem = problemOfSettings(
      { ...replicationDefaults, ...withoutAbsent(options.replication) },
      options.requestTimeout,
    );
    if (problem !== null) refuse(`--replication: ${problem}`);
    for (const strategy of new Set(Object.values(options.replication.conflicts ?? {}))) {
      const name = strategy.startsWith("custom:") ? strategy.slice("custom:".length) : null;
      if (name === null || options.merges.some((merge) => merge.name === name)) continue;
      refuse(`${strategy} needs its merge function: --merge=${name}=path/to/${name}.js.`);
    }
  });

export type StoreOptions = z.infer<typeof schema>;

/** `given` has the names of {@link StoreOptions}. Throws OptionsError. */
export const parseStoreOptions = (given: TypedFlags): StoreOptions => parseOptions(schema, given);

/** The preset, with single values replaced. */
export const membershipOf = ({ preset, membership }: StoreOptions): MembershipConfig =>
  membershipWith(preset, membership);

/** The quorum, and the settings that were given. */
export function replicationOf({ n, r, w, requestTimeout, replication, autoCleanup }: StoreOptions) {
  return { n, r, w, requestTimeout, ...withoutAbsent(replication), ...(autoCleanup && { autoCleanup }) };
}
