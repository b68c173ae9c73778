/**
 * The data directories that releases have written, each in an archive with what its clients were told. An archive is
 * a ZIP file, compressed with Brotli. It never changes once it is committed. ./write.ts adds those of a new release.
 */
import { globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { unzipSync, zipSync } from "fflate";
import { reservePortsAgain } from "../../../../main/lab/processes/ports.ts";
import { type Answer, eventually, type TestNode } from "../cluster.ts";
import type { ClientsState } from "../procedures/clients.ts";

/** The file `expected.json` of an archive. Beside it lies a directory for each node, or the file `backup`. */
export interface Expected {
  readonly nodes: readonly string[];
  readonly flags: readonly string[];
  readonly clients: ClientsState;
  /** The idempotency keys of `order` that the release has stored. */
  readonly orders: readonly string[];
  /** The counter `visits`, in a table of the first node. */
  readonly visits: number;
}

export const archivesFolder: string = join(import.meta.dirname, "folders");
export const archiveNames = (): string[] => globSync("*/*.zip.br", { cwd: archivesFolder }).sort();

export const visits = { name: "visits" };
export const order = (node: TestNode, name: string): Promise<Answer> =>
  node.request("PUT", "/api/v1/data/order", { value: name }, { "Idempotency-Key": name });

/** A node dials the addresses in its directory, so it keeps its port. No other test's node gets one of these. */
export const ports: Readonly<Record<string, number>> = { "node-1": 9471, "node-2": 9472 };

/** Waits until no other run of these tests has the ports. */
export async function holdPorts(): Promise<Disposable> {
  const wanted = Object.values(ports);
  const reserve = async (): Promise<Disposable | false> => {
    const held = await reservePortsAgain(wanted);
    const release = (): void => held.forEach((each) => each.release());
    if (held.every(({ port }) => wanted.includes(port))) return { [Symbol.dispose]: release };
    release();
    return false;
  };
  return eventually(`the ports ${wanted.join(" and ")} to be free`, reserve);
}

export function pack(folder: string, expected: Expected, name: string): void {
  const files: Record<string, Uint8Array> = { "expected.json": Buffer.from(JSON.stringify(expected)) };
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    const inZip = relative(folder, path).replaceAll(sep, "/");
    if (entry.isDirectory()) files[`${inZip}/`] = new Uint8Array();
    else files[inZip] = readFileSync(path);
  }
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  const archive = join(archivesFolder, name);
  mkdirSync(dirname(archive), { recursive: true });
  writeFileSync(archive, brotliCompressSync(zipSync(files, { level: 0 }), { params }));
}

export function unpack(name: string, folder: string): Expected {
  const files = unzipSync(brotliDecompressSync(readFileSync(join(archivesFolder, name))));
  for (const [inZip, bytes] of Object.entries(files)) {
    const path = join(folder, inZip);
    const isDirectory = inZip.endsWith("/");
    mkdirSync(isDirectory ? path : dirname(path), { recursive: true });
    if (!isDirectory) writeFileSync(path, bytes);
  }
  return JSON.parse(readFileSync(join(folder, "expected.json"), "utf8")) as Expected;
}
