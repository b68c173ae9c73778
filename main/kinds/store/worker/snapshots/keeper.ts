/** A node's own files of cluster snapshots. It answers the node that coordinates; every question may come twice. */
import { createHash } from "node:crypto";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { epochOfSnapshot, snapshotIdPattern } from "../../../../../shared/contract/snapshots.ts";
import { isNodeId, type NodeId } from "../../../../../shared/ids.ts";
import type { SchemaVersions } from "../../../../../shared/node/tables/types.ts";
import type { LocalSnapshot, CutFacts } from "../../../../../shared/kinds/store/cluster-snapshots/cut.ts";
import { SnapshotFolder, snapshotsIn } from "../../storage/cluster-snapshots/folder.ts";
import type { Manifest, Part } from "../../storage/cluster-snapshots/manifest.ts";
import { clusterSnapshotsFolder } from "../../../../storage/directory-contents.ts";
import { FrameEncoder } from "../../../../storage/snapshots/frames.ts";
import type { Subject } from "../views.ts";

export interface StoredPart {
  readonly part: Part;
  readonly facts: CutFacts;
}

/** What one node has of one snapshot. `manifest` is a text when it cannot be read. */
export interface Holding {
  readonly id: string;
  readonly manifest: Manifest | string;
  readonly parts: readonly string[];
}

export type KeeperQuestion =
  | { readonly kind: "list" }
  | { readonly kind: "restoring" }
  | { readonly kind: "store"; readonly id: string }
  | { readonly kind: "seal"; readonly manifest: Manifest }
  | { readonly kind: "read"; readonly id: string; readonly node: NodeId; readonly offset: number }
  | { readonly kind: "delete"; readonly id: string };

export interface KeeperAnswers {
  list: readonly Holding[];
  restoring: boolean;
  /** Null while the part is still being written. */
  store: StoredPart | null;
  seal: void;
  read: Uint8Array;
  delete: void;
}

/** Small enough not to delay the heartbeats on the same connection. */
export const chunkBytes = 256 * 1024;
/** A node that is still writing says so after this long, so that it is not given up. */
const signOfLifeMs = 500;

export class Keeper {
  /** True while this node coordinates a restore. */
  isRestoring = false;
  readonly #subject: Subject;
  readonly #versions: SchemaVersions;
  readonly #dir: string;
  #latest: { readonly id: string; readonly stored: Promise<StoredPart> } | null = null;

  constructor(subject: Subject, versions: SchemaVersions) {
    this.#subject = subject;
    this.#versions = versions;
    this.#dir = join(subject.options.dataDir, clusterSnapshotsFolder);
  }

  folder(id: string): SnapshotFolder {
    if (!snapshotIdPattern.test(id)) throw new RangeError(`"${id}" is not the id of a snapshot.`);
    return new SnapshotFolder(join(this.#dir, id));
  }

  async answer(question: KeeperQuestion): Promise<KeeperAnswers[KeeperQuestion["kind"]]> {
    switch (question.kind) {
      case "list":
        return snapshotsIn(this.#dir).map((id) => {
          const folder = this.folder(id);
          return { id, manifest: folder.manifestOrProblem(), parts: folder.parts() };
        });
      case "restoring":
        return this.isRestoring;
      case "store":
        return Promise.race([this.#store(question.id), sleep(signOfLifeMs, null, { ref: false })]);
      case "seal":
        return this.folder(question.manifest.id).writeManifest(question.manifest);
      case "read":
        if (!isNodeId(question.node)) throw new RangeError("A part must be named by a node id.");
        return this.folder(question.id).readChunk(question.node, question.offset, chunkBytes);
      case "delete":
        return this.folder(question.id).delete();
    }
  }

  #store(id: string): Promise<StoredPart> {
    if (this.#latest?.id === id) return this.#latest.stored;
    const { replica, node } = this.#subject;
    const cut = replica.takeCut(epochOfSnapshot(id));
    if (cut === null)
      throw new Error(
        `${node} has lost its part of the snapshot, because it restarted or another snapshot began.`,
      );
    this.#latest = { id, stored: this.#write(id, cut).finally(() => cut.close()) };
    return this.#latest.stored;
  }

  /** A part has the format of a node's snapshot, but belongs to no position of its log. */
  async #write(id: string, cut: LocalSnapshot): Promise<StoredPart> {
    const { node, options } = this.#subject;
    const head = { position: 0, index: 0, clock: cut.clock, at: Date.now(), versions: this.#versions };
    const encoder = new FrameEncoder();
    const hash = createHash("sha256");
    function* frames(): Generator<Buffer> {
      yield encoder.begin({ node, cluster: options.cluster }, head);
      for (const row of cut.rows()) yield* encoder.add([row]);
      yield* encoder.end();
    }
    const hashed = frames().map((frame) => {
      hash.update(frame);
      return frame;
    });
    await this.folder(id).writePart(node, hashed);
    return { part: { node, ...encoder.foot, sha256: hash.digest("hex") }, facts: cut.facts };
  }
}
