// Sends the mail of an order. Its bug: BullMQ runs a stalled job again, and this job is not idempotent.
import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "bullmq";
import pg from "pg";
import { notingRepeat } from "../notes.js";

const { DATABASE_URL, NAME, REDIS_URL } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL }).on("error", () => {});

async function sendMail({ data: { order } }) {
  await sleep(200);
  await notingRepeat(order, `INSERT INTO mails VALUES ('${order}'`, () =>
    pool.query("INSERT INTO mails VALUES ($1, $2)", [order, NAME]),
  );
}

const options = { concurrency: 4, lockDuration: 1000, stalledInterval: 500, maxStalledCount: 10 };
new Worker("mail", sendMail, { connection: { url: REDIS_URL }, ...options }).on("error", (error) =>
  console.error(error.message),
);
