/** The store as a kind of node. */
import { z } from "zod";
import { given } from "../../../node/agreement.ts";
import type { NodeKind } from "../../../node/types.ts";
import { agreementOf, differences } from "../replication/agreement.ts";
import { assertModulesMayChange } from "../strong/module-change.ts";
import { builtInModules, userModulesText } from "../tables/modules.ts";
import { aboutMessage } from "./describe.ts";
import { restoredFrom } from "./durable.ts";
import { Replica } from "./replica.ts";
import type { MessageBody, StoreCommand, StoreRequest, StoreSettings } from "./types.ts";

export const store = {
  name: "store",
  about: "A key-value store like Dynamo, with a hash ring, quorums, gossip, and strong keys through Raft.",
  features: ["keys", "dots", "ring", "membership", "raft", "broadcast", "storage"],
  // Its settings and requests have flags, fields and routes of their own, which hosts check.
  settings: z.never("The store takes no settings as JSON: use its own flags or fields."),
  requests: z.never("The store takes no requests as JSON: use its own actions or routes."),
  create: ({ peers, settings, ...context }, disk, now) => {
    assertModulesMayChange(disk.tables, settings.modules);
    const seeds = peers.map(({ address }) => address);
    return new Replica({ ...context, ...settings, seeds }, restoredFrom(disk), now);
  },
  describe: aboutMessage,
  agreement: ({ virtualNodes, zone, replication, modules = builtInModules }) => ({
    "--kind": "store",
    "--module": userModulesText(modules),
    ...agreementOf({ virtualNodes, n: replication.n, replication }),
    ...(zone !== undefined && { "--zone": given }),
  }),
  differences,
} as const satisfies NodeKind<StoreSettings, MessageBody, StoreRequest, StoreCommand>;
