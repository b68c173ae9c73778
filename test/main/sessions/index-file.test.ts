import { existsSync, readdirSync, writeFileSync } from "node:fs";
import Database from "better-sqlite3";
import { beforeEach, expect, it } from "vitest";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { asKey } from "../../../shared/ids.ts";
import { Traffic } from "../../bench/long-session.ts";
import { temporaryDir } from "../lab/temporary.ts";

let dir: string;
let sessions: Sessions;
let id: string;
let path: string;
beforeEach(() => {
  dir = temporaryDir();
  sessions = new Sessions(dir, "0.0.0", 1_000);
  const file = sessions.begin("Long");
  const traffic = new Traffic(0, 160);
  while (file.last < 8_000) file.append(traffic.next(1_000));
  ({ id, path } = file.info());
  return () => sessions.close();
});

const answers = async () => [
  await sessions.around(id, 35_000),
  sessions.piece(id, 7_000),
  await sessions.ofKey(id, asKey("key-7"), 7_000),
  await sessions.density(id),
  await sessions.outline(id),
  await sessions.chart(id),
];

it("a stored index answers like the one of the recording, and is deleted with its session", async () => {
  const live = await answers();
  expect(live[0]).toMatchObject({ start: { opening: { first: 0 } } });
  expect((await sessions.chart(id))!.sums.requests).toBe(
    (await sessions.outline(id)).outline!.counts.requests,
  );
  sessions.close();
  expect(sessions.piece(id, 7_000)).toEqual(live[1]);
  expect(await answers()).toEqual(live);
  sessions.delete(id);
  expect(readdirSync(dir)).toEqual([]);
});

it("a damaged index is made again", async () => {
  const density = await sessions.density(id);
  sessions.close();
  sessions.open(id);
  writeFileSync(`${path}-index`, "rubbish");
  await expect(sessions.around(id, 35_000)).rejects.toThrow("Try again");
  expect(await sessions.density(id)).toEqual(density);
  sessions.close();
  expect(sessions.piece(id, 7_000).start).not.toBeNull();
});

function setDetail(detail: string): void {
  const db = new Database(path);
  db.prepare("UPDATE events SET detail = ? WHERE id = 5000").run(detail);
  db.close();
}

it("a session that was changed is checked, although it has an index", () => {
  sessions.close();
  expect(existsSync(`${path}-index`)).toBe(true);
  setDetail("{");
  expect(() => sessions.open(id)).toThrow("row 5000 is not an event");
});

it("indexing that has failed is tried again with the next request", async () => {
  sessions.close();
  writeFileSync(`${path}-index`, "");
  sessions.open(id);
  setDetail("{");
  await expect(sessions.density(id)).rejects.toThrow("damaged");
  setDetail("{}");
  expect(await sessions.density(id)).toMatchObject({ from: 0 });
});
