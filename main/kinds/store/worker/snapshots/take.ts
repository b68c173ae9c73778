/** Takes a cluster snapshot: gets an epoch from Raft, lets every node store its cut, and gives each the manifest. */
import { randomBytes } from "node:crypto";
import type { NodeId } from "../../../../../shared/ids.ts";
import {
  groupSources,
  uncoveredOwners,
} from "../../../../../shared/kinds/store/cluster-snapshots/content.ts";
import type { OfRestore } from "../../../../../shared/kinds/store/replica/types.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import { type Manifest, sealed } from "../../storage/cluster-snapshots/manifest.ts";
import { HttpError } from "../../../../worker/http/http.ts";
import { askStrong } from "../ask-strong.ts";
import type { StoredPart } from "./keeper.ts";
import type { Messenger } from "../messenger.ts";
import type { SnapshotNode } from "./snapshot-node.ts";

/** Rejects with HttpError, and then leaves no part on the nodes in reach. */
export async function takeSnapshot(
  taker: SnapshotNode,
  note: string,
  origin: OfRestore = {},
): Promise<Manifest> {
  const { messenger, subject } = taker;
  const id = `${await newEpoch(taker, origin)}-${randomBytes(4).toString("hex")}`;
  try {
    const manifest = await storeParts(taker, id, note);
    const seals = manifest.parts.map(async ({ node }) => {
      const reply = await messenger.ask(node, { kind: "seal", manifest });
      if (node === subject.node && "problem" in reply) throw notTaken(reply.problem);
    });
    await Promise.all(seals);
    return manifest;
  } catch (error) {
    await messenger.askAll({ kind: "delete", id });
    throw error;
  }
}

/** It reads from every group first. So this node's part has all strong writes that were acknowledged before. */
async function newEpoch({ host, subject }: SnapshotNode, origin: OfRestore): Promise<number> {
  try {
    await askStrong(host, { kind: "get", key: "" });
    const others = subject.replica.strong.charter!.groups.slice(1);
    await Promise.all(others.map(({ from }) => askStrong(host, { kind: "get", key: from })));
    return (await askStrong(host, { kind: "cluster-snapshot" }, undefined, origin)).result as number;
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    throw notTaken(
      error.definite ? error.message : "The leader did not confirm its epoch in time: try again.",
    );
  }
}

async function storeParts({ subject, messenger }: SnapshotNode, id: string, note: string): Promise<Manifest> {
  const { options, replica } = subject;
  const { ring } = replica;
  const at = Date.now();
  const { nodes } = ring.with(subject.node);
  const results = await Promise.all(nodes.map((node) => storePart(messenger, node, id)));
  const own = results[nodes.indexOf(subject.node)]!;
  if (typeof own === "string") throw notTaken(own);
  if (!ring.nodes.includes(subject.node))
    throw notTaken(`${subject.node} is not on the ring: ask another node.`);
  const stored = results.filter((result) => typeof result !== "string");
  const facts = new Map(stored.map(({ part, facts }) => [part.node, facts]));
  const uncovered = uncoveredOwners(ring, options, facts);
  if (uncovered !== null) {
    const reasons = uncovered.map((node) => {
      const result = results[nodes.indexOf(node)];
      return typeof result === "string" ? result : `${node} is still resyncing.`;
    });
    throw notTaken(
      `Some keys have too few replicas without ${listed(uncovered)}. ${reasons.join(" ")} Try again when more nodes serve.`,
    );
  }
  return sealed({
    id,
    cluster: options.cluster,
    at,
    note,
    conflicts: options.replication.conflicts ?? {},
    groups: groupSources(own.facts, facts),
    parts: stored.map(({ part }) => part),
    absent: nodes.filter((node) => !facts.has(node)),
  });
}

/** The part, or the reason why there is none. */
async function storePart(messenger: Messenger, node: NodeId, id: string): Promise<StoredPart | string> {
  for (;;) {
    const reply = await messenger.ask(node, { kind: "store", id });
    if ("problem" in reply) return reply.problem;
    if (reply.answer !== null) return reply.answer;
  }
}

const notTaken = (why: string): HttpError =>
  new HttpError("unavailable", `The snapshot was not taken. ${why}`);
