// Holds generated conversations with PostgreSQL and Redis, and writes down what the client libraries received.
import { writeFileSync } from "node:fs";
import Redis from "ioredis";
import pg from "pg";

let state = 1;
const below = (count) => (state = (state * 48_271) % 2_147_483_647) % count;
const one = (choices) => choices[below(choices.length)];
const value = () => one(["7", "message", "zoë", "it's", "+OK", "x".repeat(1 + below(300))]);

const command = (key = `key-${below(5)}`) =>
  one([
    ["set", key, value()],
    ["get", key],
    ["incr", key],
    ["del", key],
    ["rpush", key, value()],
    ["lrange", key, 0, 3],
    ["mget", key, "none"],
    ["evalsha", "0".repeat(40), 1, key],
  ]);

async function talkToRedis() {
  const redis = new Redis(process.env.REDIS_URL);
  const received = [];
  for (let round = 0; round < 100; round += 1) {
    if (below(10) === 0) {
      await redis.subscribe("a", "b");
      await redis.unsubscribe("a");
      await redis.unsubscribe();
    }
    const commands = Array.from({ length: round === 50 ? 2_000 : 1 + below(8) }, () => command());
    for (const [error, result] of await redis.pipeline(commands).exec())
      received.push(
        error?.message ??
          ([result]
            .flat()
            .map((word) => word ?? "nil")
            .join(" ") ||
            "nothing"),
      );
  }
  redis.disconnect();
  return received;
}

async function talkToPostgres() {
  const db = new pg.Client(process.env.DATABASE_URL);
  await db.connect();
  await db.query("create table t (k text primary key, v text)");
  const received = [];
  for (let round = 0; round < 500; round += 1) {
    if (below(8) === 0) await db.query(one(["begin", "commit", "rollback"])).catch(() => {});
    const key = `key-${below(5)}`;
    const [name, text, ...values] = one([
      ["insert", "insert into t values ($1, $2)", key, value()],
      ["update", "update t set v = $1 -- it's one\n where k = $2 returning v", value(), key],
      ["select", "select /* the user's */ v from t where k >= $1", key],
      ["large", "select v from t where v <> $1 and k = $2", "y".repeat(70_000), key],
      ["delete", `delete from t where k = '${key}'`],
    ]);
    received.push(
      await db.query({ text, values, ...(values.length > 0 && below(2) === 0 && { name }) }).then(
        ({ rows, rowCount }) =>
          rows.map(({ v }) => v).join(", ") || `${rowCount} row${rowCount === 1 ? "" : "s"}`,
        (error) => `ERROR: ${error.message}`,
      ),
    );
  }
  await db.end();
  return received;
}

writeFileSync(
  new URL("received.json", import.meta.url),
  JSON.stringify({ cache: await talkToRedis(), db: await talkToPostgres() }),
);
