/** The outlines of sessions that earlier releases have stored. */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import { temporaryDir } from "../lab/temporary.ts";

it.each([
  [
    "old/0.1.0.lightcone",
    ["write cart = milk, at node-1 → ok", "Made by 0.1.0", "read cart, at node-1 → milk"],
  ],
  ["../hunt/old/hunt/seed-1/session.lightcone", ["write k = v, at A → ok"]],
  ["../hunt/old/shards-0.3.0/shard-1/seed-3/session.lightcone", ["A killed", "A restarted"]],
])("%s lists what happened in it", async (path, lines) => {
  const sessions = new Sessions(temporaryDir(), "0.0.0");
  onTestFinished(() => sessions.close());
  const { id } = sessions.import(join(import.meta.dirname, path));
  const { rows } = updated(emptyOutline, await sessions.outline(id));
  expect(rows.map(({ title, outcome }) => (outcome ? `${title} → ${outcome}` : title))).toEqual(lines);
});
