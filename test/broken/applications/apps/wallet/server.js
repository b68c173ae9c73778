// A wallet on Express and pg. MODE chooses its bug.
import express from "express";
import pg from "pg";
import { noting, notingRepeat } from "../notes.js";

const { DATABASE_URL, MODE, PORT } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL, max: 10 });
pool.on("error", (error) => console.error("idle client:", error.message));
pool.on("connect", (client) => client.on("error", () => {}));

async function transaction(work, onFailedCommit) {
  const client = await pool.connect();
  try {
    await client.query("BEGIN");
    await work(client);
    await client.query("COMMIT").catch(onFailedCommit);
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

const read = async (client, id) =>
  (await client.query("SELECT balance FROM accounts WHERE id = $1", [id])).rows[0].balance;
const add = (client, id, amount) =>
  client.query("UPDATE accounts SET balance = balance + $2 WHERE id = $1", [id, amount]);

const deposits = {
  /** Reads the balance without a lock. */
  "lost-update": (id, { amount }) =>
    transaction(async (client) => {
      const balance = await read(client, id);
      await notingRepeat(`${id} from ${balance}`, `balance = ${balance + amount} WHERE id = '${id}'`, () =>
        client.query("UPDATE accounts SET balance = $2 WHERE id = $1", [id, balance + amount]),
      );
    }),

  /** Repeats a transaction that may have committed. */
  retry(id, { amount }) {
    const deposit = () => transaction((client) => add(client, id, amount));
    return deposit().catch((error) => {
      console.warn("retrying after", error.message);
      return noting(`+ ${amount} WHERE id = '${id}'`, deposit);
    });
  },

  /** Repeats a failed COMMIT on another connection, where it commits nothing. */
  recommit(id, { amount, ref }) {
    const addOnce = async (client) => {
      const { rowCount } = await client.query("INSERT INTO ledger VALUES ($1) ON CONFLICT DO NOTHING", [ref]);
      if (rowCount > 0) await add(client, id, amount);
    };
    const deposit = () =>
      transaction(addOnce, () => noting("no transaction in progress", () => pool.query("COMMIT")));
    return deposit().catch(deposit);
  },
};

express()
  .use(express.json())
  .post("/accounts/:id/deposits", ({ params, body }, response) =>
    deposits[MODE](params.id, body).then(() => response.json({})),
  )
  .get("/accounts/:id", ({ params }, response) =>
    read(pool, params.id).then((balance) => response.json({ balance })),
  )
  .use((error, _request, response, _next) => response.status(500).json({ error: error.message }))
  .listen(PORT, "127.0.0.1");
