import { Pool } from "../booking/postgres.mjs";

const db = new Pool({ connectionString: process.env.DATABASE_URL });
await db.query("create table refunds (ref text)");
await db.query("create table refunds_audit (line text)");
await db.end();
