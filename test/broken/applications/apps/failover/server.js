// A counter on Redis Sentinel. Its bug: it trusts an INCR that no replica has, which a failover then loses.
import express from "express";
import Redis from "ioredis";
import { noteBug, share, stepSince } from "../notes.js";

const sentinels = process.env.SENTINELS.split(",").map((port) => ({ host: "127.0.0.1", port: Number(port) }));
const password = process.env.REDISCLI_AUTH;
const redis = new Redis({ name: "main", sentinels, password, sentinelPassword: password }).on(
  "error",
  (error) => console.error(error.message),
);
await redis.ping();
const firstMaster = redis.stream.remotePort;
const isAtFirstMaster = () => redis.stream.remotePort === firstMaster;

/** An INCR of the first master is lost if a later master has had a lower count. */
function noteLosses(key, entry) {
  const entries = share(key, entry);
  const kept = Math.min(...entries.flatMap(({ found }) => found ?? []));
  for (const { count, step } of entries) if (count > kept) noteBug(step);
}

async function like(key) {
  const from = Date.now();
  const count = await redis.incr(key);
  noteLosses(key, isAtFirstMaster() ? { count, step: stepSince(from, `INCR ${key}`) } : { found: count - 1 });
  return count;
}

async function likes(key) {
  const count = Number(await redis.get(key));
  if (!isAtFirstMaster()) noteLosses(key, { found: count });
  return count;
}

express()
  .post("/likes/:id", ({ params }, response) =>
    like(`likes:${params.id}`).then((count) => response.json(count)),
  )
  .get("/likes/:id", ({ params }, response) =>
    likes(`likes:${params.id}`).then((count) => response.json(count)),
  )
  .listen(process.env.PORT, "127.0.0.1");
