#!/usr/bin/env node
/**
 * Workload lin-kv with Raft: elections and a replicated log, through which reads go too. A follower forwards a request
 * with the client's `src`, so the leader answers the client directly.
 *
 * It keeps nothing on disk. So it is correct under partitions and pauses, but not when nodes are killed.
 * Source: Ongaro and Ousterhout 2014, "In Search of an Understandable Consensus Algorithm", figure 2.
 */
import { codes, node, on, reply, RpcError, send } from "./node.mjs";

const heartbeatMs = 100;
const electionMs = 400;
const entriesAtOnce = 100;

let term = 0;
let votedFor = null;
let leader = null;
/** The nodes that voted for this one. Null unless it is a candidate. */
let votes = null;
/** Entries are `{ term, request }`. The first is a placeholder, so that real entries count from 1. */
const log = [{ term: 0 }];
/** The last entry that is committed and applied. */
let committed = 0;
/** Only for the leader: `{ next, match }` of each follower. */
let followers = new Map();
let electionTimer;
export const values = new Map();

export const isLeader = () => leader === node.id;
const isMajority = (count) => count > node.ids.length / 2;

// Elections

function postponeElection() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(standForElection, electionMs * (1 + Math.random()));
}

function enterTerm(newTerm) {
  term = newTerm;
  votedFor = leader = votes = null;
}

function standForElection() {
  postponeElection();
  if (node.id === "" || isLeader()) return;
  enterTerm(term + 1);
  votedFor = node.id;
  votes = new Set();
  const body = { type: "request_vote", term, last_index: log.length - 1, last_term: log.at(-1).term };
  for (const peer of node.peers) send(peer, body);
  countVote(node.id);
}

function countVote(voter) {
  if (!isMajority(votes.add(voter).size)) return;
  console.error(`leader of term ${term}`);
  leader = node.id;
  votes = null;
  followers = new Map(node.peers.map((peer) => [peer, { next: log.length, match: 0 }]));
  replicate();
}

/** Handles a message of a peer. An older term is ignored, and a newer one makes this node a follower. */
function onPeer(type, handler) {
  on(type, (body, { src }) => {
    if (body.term > term) enterTerm(body.term);
    if (body.term === term) handler(body, src);
  });
}

onPeer("request_vote", ({ last_index: lastIndex, last_term: lastTerm }, candidate) => {
  const ownTerm = log.at(-1).term;
  const isUpToDate = lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= log.length - 1);
  if (!isUpToDate || (votedFor ?? candidate) !== candidate) return;
  votedFor = candidate;
  postponeElection();
  send(candidate, { type: "vote", term });
});

onPeer("vote", (_, voter) => {
  if (votes !== null) countVote(voter);
});

// Replication

function replicate() {
  if (!isLeader()) return;
  for (const [peer, { next }] of followers) {
    const entries = log.slice(next, next + entriesAtOnce);
    send(peer, { type: "append", term, after: next - 1, after_term: log[next - 1].term, entries, committed });
  }
}

onPeer("append", (body, sender) => {
  const { after, entries } = body;
  leader = sender;
  votes = null;
  postponeElection();
  if (log[after]?.term !== body.after_term) {
    // The committed entries are the same in every log, so the leader can go on from there.
    return send(sender, { type: "appended", term, match: committed });
  }
  entries.forEach((entry, offset) => {
    const index = after + 1 + offset;
    if (log[index]?.term !== entry.term) log.splice(index, Infinity, entry);
  });
  const match = after + entries.length;
  commitUpTo(Math.min(body.committed, match));
  send(sender, { type: "appended", term, match });
});

onPeer("appended", ({ match }, sender) => {
  const follower = followers.get(sender);
  follower.match = Math.max(follower.match, match);
  follower.next = follower.match + 1;
  commitReplicated();
});

/** The leader commits the last entry of its own term that a majority has. */
function commitReplicated() {
  for (let index = log.length - 1; index > committed && log[index].term === term; index--) {
    const copies = 1 + [...followers.values()].filter(({ match }) => match >= index).length;
    if (isMajority(copies)) return commitUpTo(index);
  }
}

function commitUpTo(index) {
  while (committed < index) {
    const entry = log[++committed];
    const answer = apply(entry.request.body);
    if (isLeader() && entry.term === term) reply(entry.request, answer);
  }
}

// The key-value store

export function apply({ type, key, value, from, to }) {
  if (type !== "write" && !values.has(key)) return { type: "error", code: codes.noKey, text: "no such key" };
  if (type === "read") return { value: values.get(key) };
  if (type === "cas" && values.get(key) !== from) {
    return { type: "error", code: codes.mismatch, text: `the value is ${values.get(key)}` };
  }
  values.set(key, type === "cas" ? to : value);
  return {};
}

for (const type of ["read", "write", "cas"]) {
  on(type, (body, { src }) => {
    if (leader === null) throw new RpcError(codes.unavailable, "no leader is known");
    if (!isLeader()) return send(leader, body, src);
    log.push({ term, request: { src, body } });
    replicate();
    commitReplicated();
  });
}

setInterval(replicate, heartbeatMs);
postponeElection();
