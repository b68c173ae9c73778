/** The placement by zones, and their adoption. */
import type { BrokenCore } from "./types.ts";

export const zoneCores: readonly BrokenCore[] = [
  {
    name: "replicas-ignore-zones",
    rule: "the replicas of a key are spread over the zones",
    edits: [
      {
        file: "shared/kinds/store/ring/zones.ts",
        find: "const rank = ranks[count];",
        put: "const rank = ranks.find(({ room, nodes }) => nodes.length < room);",
      },
    ],
    scenario: "zone-is-lost",
    breaks: "client: reader",
    within: 3,
  },
  {
    name: "forwards-to-any-zone",
    rule: "a node forwards to a replica in its own zone",
    edits: [
      { file: "shared/kinds/store/replication/reach.ts", find: "zones[owner] !== zones[from]", put: "false" },
    ],
    scenario: "zone-is-lost",
    breaks: "peer: B",
    within: 3,
  },
  {
    name: "ring-cache-forgets-zones",
    rule: "the same nodes in other zones are another ring",
    edits: [
      { file: "shared/kinds/store/ring/ring.ts", find: "${nameOf(sorted, own)}", put: "${sorted.join()}" },
    ],
    scenario: "zones-are-adopted",
    breaks: "client: survivor",
    within: 3,
  },
  {
    name: "ring-name-forgets-zones",
    rule: "a resync begins again when a zone becomes known",
    edits: [
      {
        file: "shared/kinds/store/ring/ring.ts",
        find: "this.name = nameOf(nodes, zones);",
        put: 'this.name = nodes.join(" ");',
      },
    ],
    scenario: "zones-are-adopted",
    breaks: "client: survivor",
    within: 3,
  },
  {
    name: "trees-forget-zones",
    rule: "the Merkle trees follow the zones",
    edits: [
      {
        file: "shared/kinds/store/replication/anti-entropy/ranges.ts",
        find: "this.#options.view.ring.zones",
        put: "undefined",
      },
    ],
    scenario: "last-zone-is-late",
    breaks: "COMPARE_KEYS",
    within: 3,
  },
  {
    name: "adoption-without-resync",
    rule: "adopting zones is a changed ring",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/start-decision.ts",
        find: "ring.zone !== settings.zone",
        put: "false",
      },
    ],
    scenario: "zones-are-adopted",
    breaks: /cannot go from serving to serving/,
    within: 3,
  },
  {
    name: "serves-with-unknown-zones",
    rule: "nobody serves before the zones of all members are known",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/zone-changes.ts",
        find: "record.zone === undefined &&",
        put: "false &&",
      },
    ],
    scenario: "last-zone-is-late",
    breaks: "client: early",
    within: 3,
  },
  {
    name: "join-overtakes-an-adoption",
    rule: "no move overtakes a resync from all nodes",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/zone-changes.ts",
        find: ".filter(isReachable)",
        put: ".filter(() => false)",
      },
    ],
    scenario: "join-during-an-adoption",
    breaks: "order",
    within: 3,
  },
  {
    name: "leaves-during-an-adoption",
    rule: "a node resyncs with zones before it leaves",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "this.#options.start.isRingChanged",
        put: "false",
      },
    ],
    scenario: "leave-during-an-adoption",
    breaks: "values: []",
    within: 3,
  },
  {
    name: "late-zone-without-resync",
    rule: "a node resyncs when a member's zone changes",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/zone-changes.ts",
        find: "record.zone !== known.zone",
        put: "false",
      },
    ],
    scenario: "evicted-without-a-zone",
    breaks: "count: 2",
    within: 3,
  },
  {
    name: "limit-forgets-zones",
    rule: "the limit of a name has the zones of its ring",
    edits: [
      { file: "shared/kinds/store/replication/cleanup.ts", find: "...(zones && { zones }), ", put: "" },
    ],
    scenario: "cleanup-with-zones",
    breaks: "state",
    within: 3,
  },
  {
    name: "limit-widens-with-zones",
    rule: "a cleanup with zones does not allow the keys of one without",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/actor-names.ts",
        find: "later.zones?.[node] === earlier.zones?.[node]",
        put: "true",
      },
    ],
    scenario: "cleanups-before-and-after-zones",
    breaks: "new-actor",
    within: 3,
  },
  {
    name: "zones-mix-with-none",
    rule: "either all members have a zone, or none has",
    edits: [{ file: "shared/node/agreement.ts", find: "own[name] === given", put: "false" }],
    scenario: "one-node-with-a-zone",
    breaks: "status: dead",
    within: 3,
  },
  {
    name: "disk-allows-another-zone",
    rule: "a member's disk refuses another zone",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/zone-changes.ts",
        find: "isAdopting || isAlone",
        put: "true",
      },
    ],
    scenario: "member-without-its-zone",
    breaks: "node: A",
    within: 3,
  },
  {
    name: "votes-ignore-zones",
    rule: "a free vote goes to the zone with the fewest voters",
    edits: [
      {
        file: "shared/kinds/store/strong/placement.ts",
        find: "votesBeside(one) - votesBeside(other)",
        put: "0",
      },
    ],
    scenario: "votes-by-zone",
    breaks: "as: read",
    within: 3,
  },
  {
    name: "votes-do-not-wait",
    rule: "a free vote waits for a reachable node of that zone",
    edits: [{ file: "shared/kinds/store/strong/placement.ts", find: "mayWait ?", put: "false ?" }],
    scenario: "votes-by-zone",
    breaks: "as: read",
    within: 3,
  },
];
