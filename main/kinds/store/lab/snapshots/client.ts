/** Cluster snapshots through the HTTP API of one node, for the lab and the command line. */
import { LabError } from "../../../../../shared/contract/errors.ts";
import type {
  RestoreProgress,
  SnapshotResults,
  SnapshotSummary,
} from "../../../../../shared/contract/snapshots.ts";
import { parseJson } from "../../../../../shared/text/json.ts";
import type { CallError, NodeClient } from "../../../../http/node-client.ts";
import type { SnapshotFolder } from "../../storage/cluster-snapshots/folder.ts";
import { checkedManifest, checkPart, type Manifest } from "../../storage/cluster-snapshots/manifest.ts";
import { errorSchema } from "../../../../lab/http.ts";

type Request = [
  method: string,
  path: string,
  query?: Record<string, string> | [string, string][],
  body?: string | Buffer<ArrayBuffer>,
];

/** What a restore does with node-local tables: moves like "node-4=node-1", and nodes whose tables it leaves out. */
export interface TableFlags {
  readonly moveTables?: readonly string[];
  readonly skipTables?: readonly string[];
}

/** Enough to write or read a large part. */
const answerMs = 300_000;

/** Its methods reject with LabError, or with SnapshotError for a folder. An `id` may also be an epoch. */
export class SnapshotClient {
  readonly #node: NodeClient;
  readonly #signal: AbortSignal | undefined;

  /** When `signal` is aborted, the present request and all later ones fail. */
  constructor(node: NodeClient, signal?: AbortSignal) {
    this.#node = node;
    this.#signal = signal;
  }

  take(note = ""): Promise<SnapshotSummary> {
    return this.#json("POST", "", {}, JSON.stringify({ note }));
  }

  list(): Promise<SnapshotResults["snapshot.list"]> {
    return this.#json("GET", "");
  }

  verify(id: string): Promise<SnapshotSummary> {
    return this.#json("GET", "/verify", { id });
  }

  delete(id: string): Promise<SnapshotResults["snapshot.delete"]> {
    return this.#json("DELETE", "", { id });
  }

  beginRestore(id: string, { moveTables = [], skipTables = [] }: TableFlags = {}): Promise<RestoreProgress> {
    return this.#json("POST", "/restore", [
      ["id", id],
      ["wait", "false"],
      ...moveTables.map((move): [string, string] => ["move_tables", move]),
      ...skipTables.map((node): [string, string] => ["skip_tables", node]),
    ]);
  }

  /** The progress after `last`. A restore whose node is gone has failed. */
  async follow(last: RestoreProgress, isCancelled: boolean): Promise<RestoreProgress> {
    const asked = this.#json<SnapshotResults["snapshot.progress"]>(
      isCancelled ? "DELETE" : "GET",
      "/restore",
    );
    const { restore } = await asked.catch(() => ({ restore: null }));
    if (restore?.id === last.id) return restore;
    const message = `The node at ${this.#node.url} was lost during the restore, so only some keys may be restored. Restore ${last.id} again to finish.`;
    return { ...last, phase: "failed", message };
  }

  /** The manifest is written last, so a folder that has one is complete. */
  async collect(id: string, folder: SnapshotFolder): Promise<Manifest> {
    const manifest = checkedManifest(await this.#json("GET", "/manifest", { id }), `snapshot ${id}`);
    const isNew = folder.parts().length === 0;
    try {
      for (const part of manifest.parts) {
        const bytes = await this.#send("GET", "/part", { id: manifest.id, node: part.node });
        await checkPart(manifest, part, bytes);
        await folder.writePart(part.node, [bytes]);
      }
      await folder.writeManifest(manifest);
      return manifest;
    } catch (error) {
      if (isNew) folder.delete();
      throw error;
    }
  }

  /** Verifies a collected snapshot, and then gives it to the node. Returns its id. */
  async upload(folder: SnapshotFolder): Promise<string> {
    const manifest = await folder.verify();
    const { id, parts } = manifest;
    await this.#send("PUT", "/manifest", {}, JSON.stringify(manifest));
    for (const part of parts)
      await this.#send("PUT", "/part", { id, node: part.node }, await folder.readPart(part));
    return id;
  }

  async #json<Answer>(...request: Request): Promise<Answer> {
    return this.#parse(await this.#send(...request)) as Answer;
  }

  async #send(...[method, path, query, body]: Request): Promise<Buffer<ArrayBuffer>> {
    const target = `/api/v1/cluster-snapshots${path}?${new URLSearchParams(query).toString()}`;
    const { status, body: bytes } = await this.#node
      .request({ method, path: target, body, timeoutMs: answerMs, signal: this.#signal })
      .catch(({ kind, message, definite }: CallError) => {
        const isRefused = kind === "token" || kind === "forbidden" || kind === "tls";
        throw new LabError(isRefused ? "refused" : "unreachable", message, definite);
      });
    if (status >= 200 && status < 300) return bytes;
    const { error } = errorSchema.safeParse(this.#parse(bytes)).data ?? {};
    throw error === undefined ? this.#notANode() : new LabError("refused", error.message, error.definite);
  }

  #parse(bytes: Buffer): unknown {
    const json = parseJson(bytes.toString());
    if (json === undefined) throw this.#notANode();
    return json;
  }

  #notANode(): LabError {
    return new LabError(
      "unreachable",
      `The server at ${this.#node.url} is not a Lightcone node: check the address.`,
    );
  }
}
