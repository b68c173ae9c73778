/** Everything that this node stores for one key, and the hints that it keeps for others. */
import { formatDot, type Version } from "../../../../shared/clock/dotted.ts";
import type { Key } from "../../../../shared/ids.ts";
import { HttpError } from "../../../worker/http/http.ts";
import type { Subject } from "./views.ts";
import { wallTime } from "../../../worker/wall-time.ts";

export const keyPath = "/api/v1/keys/";

/** One key as this node stores it. Throws HttpError when the node has never heard of it. */
export function keyState({ node, replica }: Subject, key: Key) {
  const state = replica.keys.get(key);
  const hints = replica.hintsOf(key);
  if (state === undefined && hints.length === 0) {
    throw new HttpError("not_found", `${node} holds nothing under the key "${key}", not even a tombstone.`);
  }
  const { context = {}, versions = [], marks = [] } = state ?? {};
  return {
    node_id: node,
    key,
    responsible_nodes: replica.owners(key),
    context,
    versions: versions.map(describe),
    /** Requests that were carried out under a token, and the write of each. */
    marks: marks.map(({ token, dot }) => ({ token, dot: formatDot(dot) })),
    /** Hints that are kept here for owners that could not be reached. */
    hints: hints.map(({ target, state: kept, expires }) => ({
      target,
      context: kept.context,
      versions: kept.versions.map(describe),
      expires_at: wallTime(expires),
    })),
  };
}

const describe = ({ dot, value, at, tick, facts, after }: Version) => ({
  dot: formatDot(dot),
  value,
  deleted: value === null,
  at,
  tick: tick ?? 0,
  ...(facts !== undefined && { facts }),
  ...(after !== undefined && { after }),
});

/** All hints: writes kept for owners that could not be reached, by owner. */
export function hints({ node, replica }: Subject) {
  const kept = replica.hints();
  return {
    node_id: node,
    total_keys: kept.reduce((sum, { keys }) => sum + keys, 0),
    hints: kept.map(({ target, keys, oldest }) => ({
      target,
      keys,
      oldest_at: wallTime(oldest),
    })),
  };
}
