// Makes the tables of the wallet and of the mail jobs.
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
await pool.query(`
  CREATE TABLE accounts (id text PRIMARY KEY, balance int NOT NULL DEFAULT 0);
  INSERT INTO accounts (id) SELECT 'acct-' || n FROM generate_series(1, 5) n;
  CREATE TABLE ledger (ref text PRIMARY KEY);
  CREATE TABLE mails (order_id text, worker text);
`);
await pool.end();
