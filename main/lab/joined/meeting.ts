/**
 * The first contact with the addresses that the user gave. It finds out which cluster runs there, before the lab ends the
 * one that it has. It asks for no events, so the nodes notice only a short connection.
 */
import { z } from "zod";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import { clockStoreKinds } from "../../../shared/contract/state.ts";
import { storageDefaults, storageSettingsSchema } from "../../../shared/contract/storage.ts";
import { differenceOf, type Introduction } from "../../../shared/lab/joined/members.ts";
import type { KindSettings } from "../../../shared/kinds/labs.ts";
import { TextError } from "../../files/text.ts";
import { authoritiesIn, pemOf } from "../../http/certificates.ts";
import { checkedToken } from "../../http/credentials.ts";
import { CallError, NodeClient } from "../../http/node-client.ts";
import type { Hello } from "../../worker/labs/protocol.ts";
import type { NodeContact } from "../backend.ts";
import { NodeConnection } from "./connection.ts";

type Stores = Pick<NodeContact, "clockStore" | "storage">;

export interface Meeting extends Stores {
  readonly cluster: string;
  readonly settings: KindSettings;
  /** Each address, with the node that has answered there, or the sentence that says why none has. */
  readonly answers: readonly Answer[];
}

type Answer = { readonly client: NodeClient } & (
  | { readonly node: Introduction; readonly problem?: undefined }
  | { readonly node?: undefined; readonly problem: string }
);

/** One node that answers is enough. Rejects with LabError. */
export async function meet(params: CommandParams<"cluster.join">): Promise<Meeting> {
  const tried = await Promise.all(
    clientsOf(params).map(async (client) => ({ client, result: await glance(client) })),
  );
  const met = tried.flatMap(({ client, result }) =>
    result instanceof LabError ? [] : { client, ...result },
  );
  const [first] = met;
  if (first === undefined) {
    const errors = tried.map(({ result }) => result as LabError);
    throw errors.find(({ code }) => code === "refused") ?? errors[0]!;
  }
  checkOneCluster(met);
  const answers = tried.map(({ client, result }) =>
    result instanceof LabError ? { client, problem: result.message } : { client, node: result.hello },
  );
  return { cluster: first.hello.cluster, settings: first.settings, ...storesOf(first.hello), answers };
}

/** One for each address. Throws LabError. */
export function clientsOf({ addresses, token, ca }: CommandParams<"cluster.join">): NodeClient[] {
  try {
    const credentials = {
      token: token === undefined ? undefined : checkedToken(token, "The token"),
      ca: ca === undefined ? undefined : pemOf(authoritiesIn(ca, "The text of the CA")),
    };
    const clients = addresses.map((address) => new NodeClient(address, credentials));
    return [...new Map(clients.map((client) => [client.url, client])).values()];
  } catch (error) {
    if (error instanceof CallError || error instanceof TextError) throw badInput(error.message);
    throw error;
  }
}

async function glance(client: NodeClient): Promise<Pick<NodeConnection, "hello" | "settings"> | LabError> {
  try {
    const connection = await NodeConnection.open(client);
    connection.close();
    return { hello: connection.hello, settings: connection.settings };
  } catch (error) {
    if (error instanceof LabError) return error;
    throw error;
  }
}

function checkOneCluster(met: readonly { client: NodeClient; hello: Hello }[]): void {
  for (const [index, one] of met.entries()) {
    for (const other of met.slice(index + 1)) {
      const difference = differenceOf(one.hello, other.hello);
      if (difference === null) continue;
      throw badInput(
        `${one.client.address} and ${other.client.address} belong to different clusters (${difference}): join one cluster at a time.`,
      );
    }
  }
}

/**
 * A node of a later version may have stores that this lab does not know. They are only shown. Its paths are left
 * out, because the form for a new cluster begins with these settings.
 */
export const storesOf = ({ clockStore, storage }: Hello): Stores => ({
  clockStore: z.enum(clockStoreKinds).catch("sqlite").parse(clockStore),
  storage: storageSettingsSchema.omit({ logDir: true }).catch(storageDefaults).parse(storage),
});
