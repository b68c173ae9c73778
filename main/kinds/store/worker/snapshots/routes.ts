/** The routes under `/api/v1/cluster-snapshots`. Those for one snapshot take its id or its epoch as `?id=`. */
import { z } from "zod";
import { snapshotIdPattern } from "../../../../../shared/contract/snapshots.ts";
import { isNodeId, type NodeId } from "../../../../../shared/ids.ts";
import type { TableChoices } from "../../../../../shared/kinds/store/cluster-snapshots/local-changes.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import {
  checkedManifest,
  checkPart,
  type Manifest,
  type Part,
  summaryOf,
} from "../../storage/cluster-snapshots/manifest.ts";
import { readBytes, readJson } from "../../../../worker/http/body.ts";
import { HttpError, send } from "../../../../worker/http/http.ts";
import { readBody } from "../raft-routes.ts";
import { httpErrorOf } from "./errors.ts";
import type { ClusterSnapshots } from "./service.ts";
import { takeSnapshot } from "./take.ts";
import type { HandlerWith, Routes } from "../../../../worker/http/router.ts";
import { oneOf } from "../data-query.ts";

type SnapshotRoute = HandlerWith<{ readonly snapshots: ClusterSnapshots }>;

const manifestBytesMax = 2 ** 20;
const takeBody = z.strictObject({ note: z.string().max(200).default("") });

const route =
  (handle: HandlerWith<ClusterSnapshots>): SnapshotRoute =>
  async ({ snapshots }, ...rest) => {
    try {
      return await handle(snapshots, ...rest);
    } catch (error) {
      throw httpErrorOf(error);
    }
  };

function nameIn(query: URLSearchParams): string {
  const name = query.get("id");
  if (name === null)
    throw new HttpError("bad_input", "Name the snapshot by its id or its epoch, as in ?id=3.");
  return name;
}

function partIn(query: URLSearchParams, { parts }: Manifest): Part {
  const part = parts.find(({ node }) => node === query.get("node"));
  if (part !== undefined) return part;
  const nodes = parts.map(({ node }) => node);
  throw new HttpError("bad_input", `Name the part with ?node=, which takes ${listed(nodes, "or")}.`);
}

function nodeOf(text: string): NodeId {
  if (isNodeId(text)) return text;
  throw new HttpError(
    "bad_input",
    "Name the nodes whose tables move like node-4=node-1, and a node whose tables are skipped like node-4.",
  );
}

function choicesIn(query: URLSearchParams): TableChoices {
  const moves = query.getAll("move_tables").map((move) => {
    const [from = "", ...to] = move.split("=");
    return [nodeOf(from), nodeOf(to.join("="))] as const;
  });
  const skipped = query.getAll("skip_tables").map(nodeOf);
  const named = [...moves.map(([from]) => from), ...skipped];
  const twice = named.find((node, index) => named.indexOf(node) !== index);
  if (twice !== undefined)
    throw new HttpError(
      "bad_input",
      `The tables of ${twice} are named twice: move them to one node, or skip them.`,
    );
  return { moved: new Map(moves), skipped: new Set(skipped) };
}

const list = route(async (snapshots) => {
  const catalogue = await snapshots.catalogue();
  return { snapshots: catalogue.list(), unreachable: catalogue.unreachable };
});

const take = route(async (snapshots, _query, request) => {
  const { note } = await readBody(request, takeBody, `{"note": "before the upgrade"}, or empty`);
  const manifest = await takeSnapshot(snapshots, note.toWellFormed());
  return summaryOf(manifest.id, manifest);
});

const remove = route(async (snapshots, query) => {
  const id = (await snapshots.catalogue()).idOf(nameIn(query));
  const { unreachable } = await snapshots.messenger.askAll({ kind: "delete", id });
  return { id, unreachable };
});

const verify = route(async (snapshots, query) => {
  const catalogue = await snapshots.catalogue();
  const manifest = catalogue.manifest(nameIn(query));
  for (const part of manifest.parts) await catalogue.fetch(manifest, part);
  return summaryOf(manifest.id, manifest);
});

const getManifest = route(async (snapshots, query) => (await snapshots.catalogue()).manifest(nameIn(query)));

const putManifest = route(async ({ keeper }, _query, request) => {
  const given = await readJson(
    request,
    manifestBytesMax,
    "The body must be the manifest.json of a snapshot.",
  );
  const manifest = checkedManifest(given, "the uploaded snapshot");
  await keeper.folder(manifest.id).writeManifest(manifest);
  return { id: manifest.id };
});

const getPart = route(async (snapshots, query, _request, response) => {
  const catalogue = await snapshots.catalogue();
  const manifest = catalogue.manifest(nameIn(query));
  send(response, 200, "application/octet-stream", await catalogue.fetch(manifest, partIn(query, manifest)));
});

const putPart = route(async ({ keeper }, query, request) => {
  const id = nameIn(query);
  if (!snapshotIdPattern.test(id))
    throw new HttpError("bad_input", "An upload needs the whole id from the manifest, like ?id=3-9f2c41d0.");
  const folder = keeper.folder(id);
  const manifest = folder.manifest();
  const part = partIn(query, manifest);
  const bytes = Buffer.from(await readBytes(request, part.bytes));
  await checkPart(manifest, part, bytes);
  await folder.writePart(part.node, [bytes]);
  return part;
});

const restore = route(async (snapshots, query) => {
  const wait = oneOf("wait", query.get("wait") ?? "true", ["true", "false"]);
  const begun = await snapshots.beginRestore(nameIn(query), choicesIn(query));
  const error = wait === "true" ? await begun.ended : null;
  if (error !== null) throw error;
  return begun.progress;
});

const progress = route((snapshots) => ({ restore: snapshots.restore?.progress ?? null }));

const cancel = route(async ({ restore: running }) => {
  running?.cancel();
  await running?.ended;
  return { restore: running?.progress ?? null };
});

export const snapshotRoutes: Routes<SnapshotRoute> = {
  "/api/v1/cluster-snapshots": { GET: ["read", list], POST: ["operate", take], DELETE: ["operate", remove] },
  "/api/v1/cluster-snapshots/verify": { GET: ["read", verify] },
  "/api/v1/cluster-snapshots/manifest": { GET: ["read", getManifest], PUT: ["operate", putManifest] },
  "/api/v1/cluster-snapshots/part": { GET: ["read", getPart], PUT: ["operate", putPart] },
  "/api/v1/cluster-snapshots/restore": {
    GET: ["read", progress],
    POST: ["operate", restore],
    DELETE: ["operate", cancel],
  },
};
