// A wallet behind a Redlock. Its bug: a holder whose lock has expired still writes.
import { setTimeout as sleep } from "node:timers/promises";
import express from "express";
import Redis from "ioredis";
import pg from "pg";
import Redlock from "redlock";
import { notingRepeat } from "../notes.js";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on("error", () => {});
const redis = new Redis(process.env.REDIS_URL).on("error", () => {});
const redlock = new Redlock([redis], { retryCount: 30, retryDelay: 30, retryJitter: 20 });

const read = async (id) =>
  (await pool.query("SELECT balance FROM accounts WHERE id = $1", [id])).rows[0].balance;

async function deposit(id, { amount }) {
  const lock = await redlock.acquire([`lock:${id}`], 700);
  try {
    const balance = await read(id);
    // A call to a payment provider.
    await sleep(40);
    await notingRepeat(`${id} from ${balance}`, `balance = ${balance + amount} WHERE id = '${id}'`, () =>
      pool.query("UPDATE accounts SET balance = $2 WHERE id = $1", [id, balance + amount]),
    );
  } finally {
    lock.release().catch(() => console.warn("lock had expired", id));
  }
}

express()
  .use(express.json())
  .post("/accounts/:id/deposits", ({ params, body }, response) =>
    deposit(params.id, body).then(() => response.json({})),
  )
  .get("/accounts/:id", ({ params }, response) =>
    read(params.id).then((balance) => response.json({ balance })),
  )
  .listen(process.env.PORT, "127.0.0.1");
