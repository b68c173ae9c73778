/**
 * `GET /api/v1/merkle-tree` shows this node's trees, one node of a tree at a time. `POST /api/v1/anti-entropy` compares
 * now.
 */
import { isNodeId } from "../../../../shared/ids.ts";
import { depthMax, fanout, leafMax } from "../../../../shared/kinds/store/merkle/tree.ts";
import { HttpError } from "../../../worker/http/http.ts";
import type { StoreHost } from "./ask-strong.ts";
import type { Subject } from "./views.ts";

/**
 * Without a range: all ranges with their roots. With a range: the node of its tree at `prefix`, by default the root.
 */
export function merkleTree(subject: Subject, range: string | null, prefix: string | null) {
  const { node, replica } = subject;
  const ranges = replica.merkle;
  if (ranges === null) {
    throw new HttpError("unavailable", "The Merkle trees are being updated; try again in a moment.");
  }
  const { forest, fingerprint } = ranges;
  if (range === null) {
    if (prefix !== null) {
      throw new HttpError(
        "bad_input",
        'The parameter "prefix" selects a node in the Merkle tree of one range: give the parameter "range" too.',
      );
    }
    return {
      node_id: node,
      /** Two nodes can compare their ranges only if this is equal on both. */
      ring: fingerprint,
      ranges: forest.ranges.map((name) => {
        const tree = forest.tree(name)!;
        return { range: name, root: tree.hash(""), keys: tree.count, bytes: tree.size };
      }),
    };
  }
  const tree = forest.tree(range);
  if (tree === undefined) {
    throw new HttpError(
      "not_found",
      `${node} holds no key of the range "${range}"; leave out the range to list the ranges that it holds.`,
    );
  }
  const at = readPrefix(prefix);
  const isLeaf = tree.isLeaf(at);
  const children = isLeaf ? [] : Array.from({ length: fanout }, (_, digit) => at + digit.toString(16));
  return {
    node_id: node,
    range,
    prefix: at,
    hash: tree.hash(at),
    keys: tree.countUnder(at),
    is_leaf: isLeaf,
    children: children.map((child) => ({
      prefix: child,
      hash: tree.hash(child),
      keys: tree.countUnder(child),
    })),
    entries: isLeaf ? tree.keysUnder(at).map(([key, digest]) => ({ key, digest })) : [],
  };
}

function readPrefix(text: string | null): string {
  const prefix = text ?? "";
  if (prefix.length <= depthMax && /^[0-9a-f]*$/.test(prefix)) return prefix;
  throw new HttpError(
    "bad_input",
    `prefix must be up to ${depthMax} hexadecimal digits, such as 3f; "${prefix}" is not. A leaf has up to ${leafMax} keys.`,
  );
}

/** Starts a comparison with this peer, or with the next one in turn. `exchange` is its name in the trace. */
export function compareNow({ node, replica }: Subject, host: StoreHost, peer: string | null) {
  const others = replica.members().filter((member) => member.node !== node && member.status !== "left");
  if (peer !== null && !(isNodeId(peer) && others.some((member) => member.node === peer))) {
    throw new HttpError(
      "no_such_member",
      `"${peer}" is not another member of this cluster; GET /gossip/members lists them.`,
    );
  }
  if (!others.some(({ status }) => status === "alive")) {
    throw new HttpError("unavailable", `${node} sees no other node alive to compare with.`);
  }
  const exchange = host.newRequestId();
  host.command({ kind: "compare", exchange, peer });
  return { node_id: node, peer, exchange };
}
