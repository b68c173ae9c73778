/** Incidents in a session file: reopened with the stored outline, they have the words that they had live. */
import { existsSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { indexSuffix } from "../../../main/sessions/index-file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import { incidentOf } from "../../shared/incidents/incidents.ts";
import { linesOf, playLive } from "../../shared/incidents/same-words.ts";
import { temporaryDir } from "../lab/temporary.ts";

/** Only a long session stores its index. Here each one counts as long. */
const longFrom = 1;
const batchSize = 100;

it.each(["cart", "invoice", "upload"].map(incidentOf))("“$name” keeps its words", async (incident) => {
  const { events, live } = await playLive(incident);
  const dir = temporaryDir();
  const recording = new Sessions(dir, "0.0.0", longFrom);
  const file = recording.begin(incident.name);
  for (let from = 0; from < events.length; from += batchSize)
    file.append(events.slice(from, from + batchSize));
  const { id, path } = file.info();
  recording.close();
  expect(existsSync(path + indexSuffix)).toBe(true);

  const sessions = new Sessions(dir, "0.0.0", longFrom);
  onTestFinished(() => sessions.close());
  const outline = updated(emptyOutline, await sessions.outline(id));
  const eventLog = EventLog.of([...sessions.pages(id)].flat());
  expect(live.some(({ steps }) => steps !== "")).toBe(true);
  expect(linesOf(eventLog, new Causality(eventLog), outline)).toEqual(live);
});
