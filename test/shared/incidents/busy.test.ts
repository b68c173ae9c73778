import { expect, it } from "vitest";
import { sweepOver } from "../../sweep.ts";
import { accountsOf } from "./blame.ts";
import { busyIncidents, expectTrueCauses } from "./busy.ts";

// `test:long` plays all of them, also with only the load, only the slow links, or neither.
it.each(sweepOver(busyIncidents.slice(0, 3)))("with a load and slow links: $name", async (incident) => {
  const isElection = incident.needs === "raft";
  const played = await expectTrueCauses(incident, { opsPerSecond: isElection ? 40 : 5, latencyMs: 40 });
  if (!isElection) return;
  // Recordings before 0.9.0 have no decisions.
  const events = played.events.map(({ detail: { decided: _decided, ...detail } = {}, ...event }) => ({
    ...event,
    detail,
  }));
  const [account] = accountsOf({ ...played, events }, ({ kind }) => kind === "leader");
  expect(account!.words).toMatch(incident.says);
});
