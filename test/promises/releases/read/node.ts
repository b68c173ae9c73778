/** Starts a node of a release from its sources, and asks it for its routes and metrics. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { oneOf, type Shape, type SurfaceBuilder } from "../surface.ts";

/** `folder` is for the node's data. */
export async function readNode(
  builder: SurfaceBuilder,
  root: string,
  folder: string,
  kind?: string,
): Promise<void> {
  const flags = ["--node-id=node-1", "--port=0", `--data-dir=${join(folder, kind ?? "store")}`];
  if (kind !== undefined) flags.push(`--kind=${kind}`);
  const entry = join(root, "main", "worker", "main.ts");
  const child = spawn(process.execPath, [entry, ...flags], {
    stdio: ["ignore", "pipe", "inherit"],
    timeout: 120_000,
  });
  const ended = once(child, "close");
  try {
    const url = await addressIn(createInterface(child.stdout));
    const name = kind ?? "node";
    const [routes, metrics] = [await routesOf(builder, name, url), await metricsOf(url)];
    builder.surface.given[`routes of a ${name}`] = builder.add(name, () => routes);
    builder.surface.given[`metrics of a ${name}`] = builder.add(`metrics of a ${name}`, () => metrics);
  } finally {
    child.kill("SIGKILL");
    await ended;
  }
}

async function addressIn(lines: AsyncIterable<string>): Promise<string> {
  for await (const line of lines) {
    const url = /^node-1 serves (\S+) \(data in .+, pid \d+\)$/.exec(line)?.[1];
    if (url !== undefined) return url;
  }
  throw new Error('The node has ended without the line "NODE serves URL (data in DIR, pid N)".');
}

/** A node lists its paths when it is asked for a wrong one, and the methods of a path when it gets a wrong one. */
async function routesOf(builder: SurfaceBuilder, name: string, url: string): Promise<Shape> {
  const { error } = (await (await fetch(`${url}/nothing`)).json()) as { error: { message: string } };
  const paths = /the paths are (.+)\.$/.exec(error.message)![1]!.split(", ");
  const routes: Shape = {};
  for (const path of paths.toSorted()) {
    const address = url + path.replaceAll(/\{\w+\}/g, "a");
    const { headers } = await fetch(address, { method: "PATCH" });
    for (const method of headers.get("allow")?.split(", ") ?? ["GET"]) {
      if (method === "HEAD" || method === "OPTIONS") continue;
      const fields = method === "GET" ? await fieldsAt(address) : [];
      const shape = Object.fromEntries(fields.map((field) => [field, "unknown"]));
      routes[`${method} ${path}`] =
        fields.length === 0 ? "unknown" : builder.add(`${name} GET ${path}`, () => shape);
    }
  }
  return routes;
}

/** Only the fields at the top: what is below them depends on the state of the node. */
async function fieldsAt(address: string): Promise<string[]> {
  const answer = await fetch(address);
  const isJson = answer.ok && answer.headers.get("content-type")?.includes("json") === true;
  return isJson ? Object.keys((await answer.json()) as object) : [];
}

async function metricsOf(url: string): Promise<Shape> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).matchAll(/^# TYPE (\S+) (\w+)$/gm);
  return Object.fromEntries(lines.map(([, name, type]) => [name!, oneOf([type])]));
}
