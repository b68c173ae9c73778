#!/usr/bin/env node
/** Mistakes of Raft. Each shows only when the leader is cut off, or a follower is. */
import { apply, isLeader, values } from "../lin-kv-raft.mjs";
import { reply } from "../node.mjs";
import { fired } from "./fired.mjs";
import { makeMistake, onReceive, onRequest, onSend } from "./mistakes.mjs";

makeMistake({
  /** Followers keep the log but no store, so a new leader begins with an empty one. */
  "followers-skip": () =>
    onReceive(async (message, proceed) => {
      await proceed(message);
      if (isLeader() || values.size === 0) return;
      fired(message);
      values.clear();
    }),

  /** Votes for a candidate whose log is behind its own. */
  "any-vote": () =>
    onReceive(({ body, ...message }, proceed) =>
      proceed({ ...message, body: body.type === "request_vote" ? { ...body, last_term: Infinity } : body }),
    ),

  /** Asks for no votes once it has data, so the service ends with its leader. */
  "one-election": () =>
    onSend(
      (message, proceed) => (message.body.type === "request_vote" && values.size > 0) || proceed(message),
    ),

  /** The leader reads without the log, also when another has replaced it. */
  "leader-reads-alone": () =>
    onRequest("read", (request, proceed) =>
      isLeader() ? reply(request, apply(request.body)) : proceed(request),
    ),
});
