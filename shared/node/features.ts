/**
 * Features: what a kind of node has, beyond processes, messages and events. Judges, actions, faults and views list the
 * features that they need, and are refused or absent where one is missing.
 */

/** Each feature with its name inside a sentence: "This kind of node has no hash ring." */
export const featureNames = {
  /** Clients can put, get and delete the values of keys. */
  keys: "keys",
  /** A key has versions with dots and contexts, and siblings when they are concurrent. */
  dots: "versions with dots",
  /** Keys have owners on a ring. Requests take quorums, and replicas are repaired with hints and Merkle trees. */
  ring: "hash ring",
  /** Nodes have beliefs about each other, and can join and leave. */
  membership: "membership protocol",
  raft: "Raft groups",
  /** The application of the lessons: local events, tell, broadcast and unique numbers. */
  broadcast: "broadcast application",
  /** A node has a log, snapshots and a clock store, which can be inspected and damaged. */
  storage: "log on disk",
  /** It is an algorithm in one file, with actions, labels, states and properties. */
  algorithm: "actions and properties",
  /** It is a user's program that speaks Maelstrom's protocol, and its clients follow a workload. */
  program: "workload",
  /** It is an unmodified server, which a system file starts and the lab sees from outside. */
  system: "system file",
  /** Its system file has a driver that can put or add, so the lab can make up requests. */
  driver: "driver that writes",
} as const;

export type Feature = keyof typeof featureNames;

/** What several features make possible. A kind needs one of them, and a refusal names the first. */
const grantedBy = {
  /** The lab can make up requests. */
  load: ["keys", "program", "driver"],
  /** Steps can choose between waiting messages. */
  choices: ["algorithm", "keys"],
  /** Lightcone does not host the node's code. */
  foreign: ["program", "system"],
  /** The load can have a configured client, and the nodes a capacity. */
  overload: ["ring"],
  // Of real servers, the system file says how far these four go, and their dialect checks that.
  /** Clients can put, get and delete. */
  requests: ["keys", "system"],
  /** Clients can compare and set, or run transactions. */
  atomics: ["raft", "system"],
  /** The lab can tell which node leads. */
  leaders: ["raft", "system"],
  /** A node has files that can be wiped. */
  files: ["storage", "system"],
} as const satisfies Record<string, readonly Feature[]>;

/** What every kind has, unless it has one of these features. */
const ruledOutBy = {
  /** Lightcone hosts the node's code, so the lab controls its pace, its clock and its files. */
  host: grantedBy.foreign,
  /** Each node has a folder, so it can stop gracefully and be wiped. */
  folder: ["program"],
} as const satisfies Record<string, readonly Feature[]>;

/** What a part of a scenario can need. */
export type Requirement = Feature | keyof typeof grantedBy;

/** A feature, or something that follows from the features. */
export type Ability = Requirement | keyof typeof ruledOutBy;

const isFeature = (need: Requirement): need is Feature => Object.hasOwn(featureNames, need);

/** Each of these features meets the need. */
export const featuresMeeting = (need: Requirement): readonly [Feature, ...Feature[]] =>
  isFeature(need) ? [need] : grantedBy[need];

/** Its name in a refusal. */
export const describeNeed = (need: Requirement): string =>
  need === "overload" ? "retrying client or request queue" : featureNames[featuresMeeting(need)[0]];

export function isAble(has: readonly Feature[], ability: Ability): boolean {
  const hasAny = (features: readonly Feature[]) => features.some((feature) => has.includes(feature));
  return ability === "host" || ability === "folder"
    ? !hasAny(ruledOutBy[ability])
    : hasAny(featuresMeeting(ability));
}

/** The first of the needs that is missing; undefined when none is. */
export const missingFeature = <Need extends Ability>(
  has: readonly Feature[],
  needs: readonly Need[],
): Need | undefined => needs.find((need) => !isAble(has, need));
