/**
 * The folder of one cluster snapshot: `manifest.json`, and `NODE.part` for each part that is here. On a node it has
 * that node's part, and a collected folder has all parts. A file gets its name only when it is complete and durable.
 */
import { randomUUID } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { snapshotIdPattern } from "../../../../../shared/contract/snapshots.ts";
import type { NodeId } from "../../../../../shared/ids.ts";
import { readText } from "../../../../files/text.ts";
import { deleteWithin, isDirectory } from "../../../../storage/directory-contents.ts";
import { RealDisk } from "../../../../storage/disk/real-disk.ts";
import { temporarySuffix } from "../../../../storage/disk/whole-file.ts";
import { cannot } from "../../../../storage/snapshots/framed.ts";
import { SnapshotError } from "../../../../storage/snapshots/snapshot-store.ts";
import { checkedManifest, checkPart, type Manifest, type Part } from "./manifest.ts";

const manifestName = "manifest.json";
const partSuffix = ".part";
const ownNames = /^(manifest\.json|.+\.part)(\.[0-9a-f-]{36}\.tmp)?$/;

const disk = new RealDisk();

/** The ids of the snapshots that have a folder in this directory. */
export const snapshotsIn = (dir: string): string[] =>
  disk.list(dir).filter((name) => snapshotIdPattern.test(name) && isDirectory(join(dir, name)));

/** Its methods throw SnapshotError. */
export class SnapshotFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** The nodes whose parts are here. */
  parts(): string[] {
    const files = disk.list(this.path).filter((name) => name.endsWith(partSuffix));
    return files.map((name) => name.slice(0, -partSuffix.length));
  }

  manifest(): Manifest {
    const path = join(this.path, manifestName);
    if (!existsSync(path))
      throw new SnapshotError(
        "missing",
        `${this.path} is not a finished cluster snapshot: it has no ${manifestName}.`,
      );
    let given: unknown;
    try {
      given = JSON.parse(readText(path, { bytesMax: 2 ** 20 }));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw cannot(`${path} cannot be read`, error);
    }
    return checkedManifest(given, this.path);
  }

  /** The manifest, or the reason why it cannot be read. */
  manifestOrProblem(): Manifest | string {
    try {
      return this.manifest();
    } catch (error) {
      if (error instanceof SnapshotError) return error.message;
      throw error;
    }
  }

  /** Checks the manifest and every part. */
  async verify(): Promise<Manifest> {
    const manifest = this.manifest();
    for (const part of manifest.parts) await checkPart(manifest, part, await this.readPart(part));
    return manifest;
  }

  async readPart({ node }: Part): Promise<Buffer<ArrayBuffer>> {
    const path = this.#pathOf(node);
    if (!existsSync(path))
      throw new SnapshotError(
        "missing",
        `The part of ${node} is missing: put it back as ${path}, or use another snapshot.`,
      );
    return readFile(path).catch((error: unknown) => Promise.reject(cannot(`${path} cannot be read`, error)));
  }

  /** Returns fewer bytes only at the end of the file. */
  readChunk(node: NodeId, start: number, length: number): Promise<Buffer> {
    return buffer(createReadStream(this.#pathOf(node), { start, end: start + length - 1 }));
  }

  writeManifest(manifest: Manifest): Promise<void> {
    return this.#write(join(this.path, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
  }

  /** Other work goes on between the pieces. */
  writePart(node: NodeId, pieces: Iterable<Buffer>): Promise<void> {
    return this.#write(this.#pathOf(node), pieces);
  }

  /** Files that somebody else has put here stay. */
  delete(): void {
    if (isDirectory(this.path)) deleteWithin(this.path, ownNames);
  }

  #pathOf(node: NodeId): string {
    return join(this.path, node + partSuffix);
  }

  async #write(path: string, content: string | Iterable<Buffer>): Promise<void> {
    const temporary = `${path}.${randomUUID()}${temporarySuffix}`;
    try {
      disk.makeDirectory(this.path);
      await writeFile(temporary, content, { mode: 0o600, flush: true });
      disk.rename(temporary, path);
      disk.syncDirectory(this.path);
    } catch (error) {
      if (existsSync(temporary)) disk.remove(temporary);
      throw cannot(`${path} cannot be written`, error);
    }
  }
}
