// Takes orders, and queues a mail for each with BullMQ.
import { Queue } from "bullmq";
import express from "express";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on("error", () => {});
const queue = new Queue("mail", { connection: { url: process.env.REDIS_URL } }).on("error", () => {});

const order = (id) => queue.add("confirm", { order: id }, { jobId: id, attempts: 5 });
const mails = (id) => pool.query("SELECT worker FROM mails WHERE order_id = $1 ORDER BY 1", [id]);

express()
  .post("/orders/:id", ({ params }, response) => order(params.id).then(() => response.json({})))
  .get("/orders/:id/mails", ({ params }, response) =>
    mails(params.id).then(({ rows }) => response.json(rows.map(({ worker }) => worker))),
  )
  .listen(process.env.PORT, "127.0.0.1");
