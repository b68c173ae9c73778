/** A fresh build of the site in a temporary folder, and a plain static host for it. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import sirv from "sirv";
import manifest from "../../../package.json" with { type: "json" };

export const siteBytesMax = 5e6;
const root = join(import.meta.dirname, "..", "..", "..");
const subPath = "/courses/ds 2027";

export interface Host {
  readonly origin: string;
  close(): void;
}

export async function serve(answer: RequestListener): Promise<Host> {
  const server = createServer(answer).listen(0, "127.0.0.1");
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, close: () => server.close().closeAllConnections() };
}

export interface BuiltSite {
  /** The size of each file, by its path in the site. */
  readonly sizes: ReadonlyMap<string, number>;
  readonly folder: string;
  /** The address of the site on the disk. */
  readonly onDisk: string;
  /** Its address on a host, below a path. */
  readonly hosted: string;
  close(): void;
}

/** Runs the command of `npm run build:site`. */
export async function buildSite(): Promise<BuiltSite> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone site "));
  const vite = join(root, "node_modules", "vite", "bin", "vite.js");
  const [, ...words] = manifest.scripts["build:site"].split(" ");
  const env = { ...process.env, NODE_ENV: "production" };
  execFileSync(process.execPath, [vite, ...words, "--outDir", folder], { cwd: root, env });
  const files = sirv(folder);
  const host = await serve((request, response) => {
    const [before, below] = request.url!.split(encodeURI(subPath));
    if (before === "") files(Object.assign(request, { url: below }), response);
    else response.writeHead(404, { "content-type": "text/plain" }).end("Not found");
  });
  const sizes = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => ({ name, info: statSync(join(folder, name)) }))
    .flatMap(({ name, info }) => (info.isFile() ? [[name, info.size] as const] : []));
  return {
    sizes: new Map(sizes),
    folder,
    onDisk: pathToFileURL(join(folder, "index.html")).href,
    hosted: `${host.origin}${encodeURI(subPath)}/`,
    close() {
      host.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export const bytesOf = ({ sizes }: BuiltSite): number => sizes.values().reduce((sum, size) => sum + size, 0);

/** A text on a slide. It exists as soon as a slide is drawn. */
export const slideText = '[aria-label="Slides"] svg text';
