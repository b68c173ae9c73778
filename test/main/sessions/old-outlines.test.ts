/** The outlines and other views of sessions that earlier releases have stored. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { refuseSharedTokens } from "../../../shared/checks/answers/attempts.ts";
import { SessionHistory } from "../../../shared/checks/recorded/session-history.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { requestTimeOf } from "../../../shared/explain/waits/request-time.ts";
import type { RequestTime } from "../../../shared/explain/waits/types.ts";
import { treeDiffAt } from "../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import { panelsOfAdded } from "../../../shared/pictures/slides/added/deck.ts";
import { addedPictures } from "../../../shared/pictures/slides/added/pictures.ts";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import { countedSteps } from "../../../shared/trace/diagram/clocks.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { phaseTable } from "../../../shared/trace/impact/phase-table.ts";
import { caveats } from "../../../shared/trace/impact/table.ts";
import { causalityOf } from "../../../shared/trace/order/causality.ts";
import { latestCheck } from "../../../shared/trace/outline/checks.ts";
import { outlineOf, phasesIn } from "../../../shared/trace/outline/outline.ts";
import { updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { measure } from "../../shared/improvised/labels/measure.ts";
import { suggestedSlides } from "../../shared/pictures/slides/added/suggested.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { oldEvents } from "./old-recordings.ts";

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

it("upgrades an event in whichever way it is read first, and leaves the file as it was", () => {
  const name = "old/0.1.0-load.lightcone.br";
  const stored = brotliDecompressSync(readFileSync(join(import.meta.dirname, name)));
  const path = join(temporaryDir(), "old.lightcone");
  writeFileSync(path, stored);
  const events = oldEvents(name);
  const request = events.findLast(({ detail }) => detail?.["load"] === true)!;
  const restart = events.find(({ detail }) => detail?.["endedProcess"] === true)!;
  const readings: [RecordedEvent, (file: SessionFile) => Iterable<RecordedEvent>][] = [
    [request, (file) => file.page(request.id - 1, 1)],
    [request, (file) => file.events([request.id])],
    [request, (file) => file.containing([request.key!], request.id, request.id, false)],
    [restart, (file) => file.ofLab(["restart"], 0).slice(0, 1)],
  ];
  for (const [event, read] of readings) {
    const file = SessionFile.open(path, true);
    const found = [...read(file)];
    file.close();
    expect(found).toEqual([event]);
  }
  expect(readFileSync(path).equals(stored)).toBe(true);
});

const timesIn = (inquiry: Inquiry): RequestTime[] =>
  inquiry.eventLog.all.filter(isRequest).map((request) => requestTimeOf(inquiry, request)!);

describe("the views that came after 0.10.1", () => {
  const inquiries = new Map<string, Inquiry>();
  function opened(name: string): Inquiry {
    if (!inquiries.has(name)) {
      const eventLog = EventLog.of(oldEvents(name));
      inquiries.set(name, new Inquiry(eventLog, causalityOf(eventLog)));
    }
    return inquiries.get(name)!;
  }

  // Each release has simulated old/incidents/scenario.yaml. Those between 0.1.0 and 0.8.0 differ little from the latter.
  const simulated = ["0.1.0", "0.8.0", "0.10.1"].map((version) => `old/incidents/${version}.lightcone.br`);
  // A lab with a load, a slow disk, latency between zones, a partition, a pause and a kill.
  const real = "old/incidents/0.10.1-real.lightcone.br";
  const all = [
    ...simulated,
    real,
    ...["conflict", "power-cut", "raft", "real-faults"].map((name) => `old/0.9.0/${name}.lightcone.br`),
    "old/0.1.0.lightcone",
    "../hunt/old/hunt/seed-1/session.lightcone",
    "../hunt/old/shards-0.3.0/shard-1/seed-3/session.lightcone",
  ];

  it.each(all)("invent no verdict, hash or time for %s, and draw its slides", (name) => {
    const inquiry = opened(name);
    const { eventLog } = inquiry;
    const outline = outlineOf(eventLog);
    expect(latestCheck(outline)).toBeUndefined();

    const model = modelAt(eventLog, null);
    const nodes = [...model.nodes.keys()];
    expect(treeDiffAt(eventLog, model, [nodes[0]!, nodes.at(-1)!])).toMatchObject({ lack: "not recorded" });

    for (const { ms, parts } of timesIn(inquiry).flatMap(({ attempts }) => attempts))
      expect(parts.reduce((sum, part) => sum + part.ms, 0)).toBeGreaterThan(ms - 0.1);

    // A mark's own entry is its place among the counted marks of its node.
    const counts = new Map<string, number>();
    for (const { first, clock } of countedSteps(eventLog, eventLog.first, eventLog.last)) {
      counts.set(first.node, (counts.get(first.node) ?? 0) + 1);
      expect(clock[first.node]).toBe(counts.get(first.node));
    }

    const slides = suggestedSlides(eventLog, outline, []).map((slide) => ({ ...slide, id: "slide" }));
    expect(slides).not.toEqual([]);
    for (const slide of slides) {
      expect(addedPictures[slide.view]!(eventLog, slide)).not.toBeTypeOf("string");
      for (const { figure } of panelsOfAdded(eventLog, slide))
        expect(JSON.stringify(figure.draw({ width: 1024, height: 600, measure }, null).layers)).not.toMatch(
          /NaN|undefined/,
        );
    }
  });

  it.each(simulated)("find the phases and the slow link of %s", (name) => {
    const inquiry = opened(name);
    const { columns, rows, notes } = phaseTable(phasesIn(inquiry.eventLog));
    expect(columns.map(({ faults }) => faults.length)).toEqual([0, 1, 2, 0, 1, 0]);
    // Before 0.9.0, a run did not record the request that failed at the dead node.
    const hasClients = name.includes("0.10.1");
    expect(rows[0]!.cells.map(({ isBad }) => isBad)).toEqual([false, false, true, false, hasClients, false]);
    expect(notes).toEqual(hasClients ? [] : [...caveats.old, "Requests to C may be missing."]);

    const write = inquiry.eventLog.all.find((event) => isRequest(event) && event.key === "cart")!;
    const [part] = requestTimeOf(inquiry, write)!.attempts[0]!.parts;
    expect([part!.label, Math.round(part!.ms)]).toEqual(["link A to B", 200]);
  });

  it("do not take the read repair of a retried write for that write", () => {
    // Before it stores "4 apples", node-2 is repaired with "7 apples", whose client retries too.
    const history = new SessionHistory(real);
    for (const event of opened(real).eventLog.all) history.add(event);
    expect(() => refuseSharedTokens(history.finish(false))).not.toThrow();
  });

  it("attribute no time to disks or zones whose delays real nodes did not record", () => {
    const parts = timesIn(opened(real)).flatMap(({ attempts }) => attempts.flatMap((each) => each.parts));
    // A wait before a retry is the lab's as far as it exceeds the recorded setting.
    expect(new Set(parts.map(({ kind }) => kind))).toEqual(
      new Set(["other", "missing", "backoff", "late-lab", "pause"]),
    );
  });
});
