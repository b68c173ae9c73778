/** The cluster snapshots that the nodes in reach have at one moment, and the way to their parts. */
import { epochOfSnapshot, type SnapshotSummary } from "../../../../../shared/contract/snapshots.ts";
import type { NodeId } from "../../../../../shared/ids.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import {
  checkPart,
  type Manifest,
  newestFirst,
  type Part,
  summaryOf,
} from "../../storage/cluster-snapshots/manifest.ts";
import { SnapshotError } from "../../../../storage/snapshots/snapshot-store.ts";
import { HttpError } from "../../../../worker/http/http.ts";
import { chunkBytes, type Holding } from "./keeper.ts";
import type { Messenger } from "../messenger.ts";

type StoredSnapshot = Holding & { readonly holder: NodeId };

export class Catalogue {
  readonly unreachable: readonly NodeId[];
  readonly #messenger: Messenger;
  readonly #byId: ReadonlyMap<string, readonly StoredSnapshot[]>;

  static async read(messenger: Messenger): Promise<Catalogue> {
    const { answers, unreachable } = await messenger.askAll({ kind: "list" });
    const stored = [...answers].flatMap(([holder, holdings]) =>
      holdings.map((each) => ({ ...each, holder })),
    );
    return new Catalogue(messenger, stored, unreachable);
  }

  private constructor(
    messenger: Messenger,
    stored: readonly StoredSnapshot[],
    unreachable: readonly NodeId[],
  ) {
    this.#messenger = messenger;
    this.#byId = Map.groupBy(stored, ({ id }) => id);
    this.unreachable = unreachable;
  }

  list(): SnapshotSummary[] {
    return Array.from(this.#byId.keys(), (id) => {
      const found = this.#manifestOrProblem(id);
      const parts = typeof found === "string" ? [] : found.parts;
      const missing = parts.find((part) => this.#holders(id, part).length === 0);
      return { ...summaryOf(id, found), ...(missing && { problem: this.#missing(id, missing).message }) };
    }).sort(newestFirst);
  }

  /** `name` is an id, or an epoch that only one snapshot has. Throws HttpError. */
  idOf(name: string): string {
    const ids = [...this.#byId.keys()].filter((id) => id === name || String(epochOfSnapshot(id)) === name);
    if (ids.length === 1) return ids[0]!;
    if (ids.length > 1)
      throw new HttpError(
        "bad_input",
        `Several snapshots have the epoch ${name}: name ${listed(ids, "or")}.`,
      );
    throw new HttpError(
      "not_found",
      `No reachable node has a cluster snapshot "${name}": list the snapshots to see their ids.`,
    );
  }

  /** Any sound copy of the manifest. Throws HttpError or SnapshotError. */
  manifest(name: string): Manifest {
    const found = this.#manifestOrProblem(this.idOf(name));
    if (typeof found === "string") throw new SnapshotError("damaged", found);
    return found;
  }

  /** The bytes of any copy whose hash is right. Rejects with SnapshotError. */
  async fetch(manifest: Manifest, part: Part): Promise<Buffer> {
    let failure: unknown = this.#missing(manifest.id, part);
    for (const holder of this.#holders(manifest.id, part)) {
      try {
        const bytes = await this.#download(holder, manifest.id, part);
        await checkPart(manifest, part, bytes);
        return bytes;
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  async #download(holder: NodeId, id: string, { node, bytes }: Part): Promise<Buffer<ArrayBuffer>> {
    const chunks: Uint8Array[] = [];
    // It reads past the expected end, so that added bytes are noticed.
    for (let offset = 0; offset <= bytes; offset += chunkBytes) {
      const reply = await this.#messenger.ask(holder, { kind: "read", id, node, offset });
      if ("problem" in reply)
        throw new SnapshotError(
          "io",
          `The part of ${node} in snapshot ${id} cannot be read. ${reply.problem}`,
        );
      chunks.push(reply.answer);
      if (reply.answer.length < chunkBytes) break;
    }
    return Buffer.concat(chunks);
  }

  #manifestOrProblem(id: string): Manifest | string {
    const copies = this.#byId.get(id)!.map(({ manifest }) => manifest);
    return (
      copies.find((copy) => typeof copy !== "string" && copy.id === id) ??
      copies.find((copy) => typeof copy === "string") ??
      `The folder of snapshot ${id} has the manifest of another snapshot: name it by the id in its manifest.`
    );
  }

  #holders(id: string, { node }: Part): NodeId[] {
    return (this.#byId.get(id) ?? []).filter(({ parts }) => parts.includes(node)).map(({ holder }) => holder);
  }

  #missing(id: string, { node }: Part): SnapshotError {
    const why = this.unreachable.includes(node)
      ? `${node} does not respond. Bring it back, or use a collected copy.`
      : "no node has its file. Use a collected copy or another snapshot.";
    return new SnapshotError("missing", `The part of ${node} in snapshot ${id} is missing: ${why}`);
  }
}
