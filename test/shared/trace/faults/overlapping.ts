/**
 * Sessions with overlapping faults under load. The test notes each node's status from the lab's supervisor, and never
 * from the events. Every view and export must agree with that record.
 */
import { expect } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { outageOf } from "../../../../shared/explain/causes/undelivered.ts";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import { oncePer } from "../../../../shared/memoise.ts";
import { faultSentences } from "../../../../shared/pictures/handouts/diagram/caption.ts";
import { duration } from "../../../../shared/text/time.ts";
import { isRequest } from "../../../../shared/trace/clients/requests.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { bands } from "../../../../shared/trace/faults/bands.ts";
import { isOutcome } from "../../../../shared/trace/impact/figures.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { chartOf, factsOf, outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { runFigures } from "../../../../shared/trace/outline/run-figures.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { exported as diagramText } from "../../formats/export/sessions.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

/** The record has a start up to so much too late. */
const tickMs = 0.125;
const nodes = ["node-1", "node-2", "node-3", "node-4", "node-5"];

const eventFormats = ["jsonl", "csv", "shiviz", "perfetto", "chrome", "otel"] as const;

interface Stretch {
  readonly node: string;
  readonly status: string;
  readonly from: number;
  to: number;
}

interface Played {
  readonly eventLog: EventLog;
  readonly record: readonly Stretch[];
  /** Each pause, and each kill with the start that follows it. */
  readonly outages: readonly Stretch[];
}

async function play(seed: number): Promise<Played> {
  const [lab, draw] = [new DrivenLab("real", seed), drawFrom(seed)];
  await lab.call("cluster.new", { nodes: nodes.length, preset: "lab" });
  await lab.call("load.set", { running: true, opsPerSecond: 20, to: "all" });
  let now = lab.recorded().findLast(({ name }) => name === "load")!.at;
  const record: Stretch[] = [];
  const current = (node: string) => record.findLast((each) => each.node === node);
  const advance = (ms: number): void => {
    lab.lab.advance(ms);
    now += ms;
    for (const { id, status } of lab.state().nodes) {
      const last = current(id);
      if (last?.status === status) continue;
      if (last !== undefined) last.to = now;
      record.push({ node: id, status, from: now, to: Infinity });
    }
  };
  const pass = async (ms: number): Promise<void> => {
    await lab.pass(ms);
    now += ms;
    // The load sends at whole milliseconds, so no command coincides with a request.
    advance(Number.isInteger(now) ? tickMs : 0);
  };
  const act = async (node: string, command: Promise<unknown>): Promise<void> => {
    await lab.until(() => undefined);
    advance(0);
    while (current(node)!.status === "starting") advance(tickMs);
    await command;
    await pass(10 * draw.between(15, 70));
  };
  const revive = (node: string) =>
    lab.send(current(node)!.status === "paused" ? "node.resume" : "node.restart", { node });
  const moves = {
    revive,
    kill: (node: string) => lab.send("node.kill", { node }),
    pause: (node: string) => lab.send("node.pause", { node }),
    power: (node: string) => lab.send("disk.fault", { node, fault: { kind: "power-cut" } }),
    isolate: (node: string) => lab.send("partition.make", { kind: "isolate", node }),
  };
  const choices: Record<string, readonly (keyof typeof moves)[]> = {
    running: ["kill", "pause", "power", "isolate"],
    paused: ["kill", "revive", "revive"],
    killed: ["revive"],
  };
  advance(0);
  await pass(300);
  for (const node of draw.shuffled(nodes).slice(0, 2)) await act(node, moves.kill(node));
  for (let left = 8; left > 0; left--) {
    const node = draw.one(nodes);
    await act(node, moves[draw.one(choices[current(node)!.status]!)](node));
  }
  for (const node of nodes) if (current(node)!.status !== "running") await act(node, revive(node));
  await pass(500);
  const outages = record
    .filter(({ status }) => status === "killed" || status === "paused")
    .map((each) => {
      const next = record.find(({ node, from }) => node === each.node && from === each.to)!;
      return { ...each, to: next.status === "starting" ? next.to : each.to };
    });
  return { eventLog: EventLog.of(lab.recorded()), record, outages };
}

const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= tickMs + 0.01;
const near = (ms: number): unknown => expect.toSatisfy((found: number) => isNear(found, ms), `near ${ms}`);

/** The map, and the outages that Why blames. */
function checkStates({ eventLog, record }: Played): void {
  for (const { node, status, from, to } of record) {
    expect(modelAt(eventLog, from + 1).nodes.get(asNodeId(node))!.status).toBe(status);
    const event = eventLog.all.findLast(({ at }) => from + 1 < at && at < to - 1);
    if (event === undefined) continue;
    const blamed = outageOf(eventLog, node, event, event)?.fault.kind ?? "running";
    expect(blamed).toBe(status === "killed" || status === "starting" ? "down" : status);
  }
}

/** The outline, the chart, and the diagrams with their captions. */
function checkFaults({ eventLog, outages }: Played): void {
  const charted = chartOf(eventLog)!.faults;
  for (const { node, status, from, to } of outages) {
    const shown = charted.find((each) => isNear(each.from, from))!;
    expect(shown.to).toEqual(near(to));
    expect(bands(eventLog)).toContainEqual(expect.objectContaining({ node, from: shown.from, to: shown.to }));
    const timeText = (at: number) => (at - eventLog.first).toFixed(1);
    expect(faultSentences(eventLog, { from: to - 1, to: to + 1 }, timeText).join()).toContain(
      `${node} ${status} (from ${timeText(shown.from)} to ${timeText(shown.to!)})`,
    );
    const row = outlineOf(eventLog).rows.find(({ id }) => id === shown.row)!;
    expect(row.outcome).toBe(`for ${duration(shown.to! - shown.from)}`);
  }
}

/** The phases of an experiment's JSON count each request once, under the state of its node. */
function checkPhases({ eventLog, record }: Played): void {
  const { phases } = runFigures(eventLog.all);
  const requests = factsOf(eventLog).filter(isOutcome);
  expect(phases.length).toBeGreaterThan(2);
  expect(phases.reduce((sum, { figures }) => sum + figures!.requests, 0)).toBe(requests.length);
  for (const { from, to, figures } of phases) {
    const byState: Record<string, Record<string, { requests: number; failed: number }>> = {};
    for (const request of requests.filter(({ at }) => from <= at && at < (to ?? Infinity))) {
      const met = record.find(
        (each) =>
          each.node === request.node &&
          each.status !== "running" &&
          each.from <= request.endedAt + 0.001 &&
          request.at < each.to,
      );
      const state = met?.status.replace("killed", "down") ?? "running";
      const count = ((byState[state] ??= {})[request.node] ??= { requests: 0, failed: 0 });
      count.requests += 1;
      count.failed += Number(!request.isOk);
    }
    expect(figures).toMatchObject({ byState });
  }
}

const causalityOf = oncePer((eventLog: EventLog) => new Causality(eventLog));

export function exported(
  eventLog: EventLog,
  format: keyof typeof writers | "tikz",
  isWanted: (event: RecordedEvent) => boolean = () => true,
): string {
  const source = { name: "Test", eventLog, causality: causalityOf(eventLog), isWanted };
  if (format === "tikz") return diagramText(format, source);
  const pieces = [...writers[format]({ ...source, warn: () => undefined })];
  return Buffer.concat(pieces.map((each) => Buffer.from(each))).toString();
}

/**
 * Most formats mark each event with the active faults, and TikZ has their times in its caption. A history has the
 * times of its nemesis.
 */
function checkExports({ eventLog, outages }: Played): void {
  const write = exported.bind(null, eventLog);
  const nemesis = [...write("edn", () => true).matchAll(/:nemesis,? :f :(\w+),? :value (.*) :time (\d+)/g)];
  const ofNodes = eventLog.all.filter(({ node, type }) => node !== "lab" && type !== "lost");
  for (const [name, same] of Map.groupBy(outages, ({ node, status }) => `${node} ${status}`)) {
    const isActive = ({ at }: RecordedEvent) => same.some(({ from, to }) => from < at && at < to);
    const borders = same.flatMap(({ from, to }) => [from, to]);
    const clear = ofNodes.filter(({ at }) => !borders.some((border) => isNear(at, border)));
    const probes = borders.flatMap((border) => [
      clear.findLast(({ at }) => at < border)!,
      clear.find(({ at }) => at > border)!,
    ]);
    // A message would bring its other end into a diagram.
    const locals = clear.filter(({ type, request }) => type === "local" && request === undefined);
    for (const format of eventFormats)
      for (const probe of probes)
        expect(write(format, (event) => event === probe).includes(name), `${format}: ${name}`).toBe(
          isActive(probe),
        );
    for (const [index, { node, status, from, to }] of same.entries()) {
      const around = (event: RecordedEvent) => probes.slice(4 * index, 4 * index + 4).includes(event);
      // A caption has the faults of what is drawn, and gossip is not.
      const requests = [
        clear.findLast((each) => isRequest(each) && each.at < to),
        clear.find((each) => isRequest(each) && each.at > to),
      ];
      const atEnd = (event: RecordedEvent) => requests.includes(event);
      const words = [...write("tikz", atEnd).matchAll(/\\vphantom\{x\}(.*)\}\};/g)].map(([, text]) => text);
      const times = new RegExp(`${name} \\(from ([\\d.]+) s to ([\\d.]+) s\\)`).exec(words.join(" "));
      expect(times?.slice(1).map((seconds) => eventLog.first + 1_000 * Number(seconds))).toEqual(
        [from, to].map((at) => expect.closeTo(at, -1)),
      );
      // A sequence diagram has no times. It must show both ends, and no end between two events within the fault.
      const isKilledNext = outages.some((each) => each.node === node && each.from === to);
      const lane = `participant (?:"${node}" as )?(n\\d)(?: as ${node})?\\n`;
      const end =
        status === "killed" ? "over \\1\\b.*restart" : `${node} ${isKilledNext ? "killed" : "resumes"}`;
      const inner = locals.filter(({ at }) => from < at && at < to);
      const within = (event: RecordedEvent) => event === inner[0] || event === inner.at(-1);
      const note = new RegExp(`${lane}[^]*${name}[^]*${end}`);
      for (const format of ["mermaid", "plantuml"] as const) {
        expect(write(format, around)).toMatch(note);
        if (inner.length === 0) continue;
        expect(write(format, within)).toContain(name);
        expect(write(format, within)).not.toMatch(note);
      }
    }
    // Each operation of the nemesis has two lines.
    const shadedMs = nemesis
      .filter(([, , value]) => value!.includes(name))
      .reduce((sum, [, f, , time]) => sum + ((f === "stop" ? 1 : -1) * Number(time)) / 2e6, 0);
    const trueMs = same.reduce((sum, { from, to }) => sum + to - from, 0);
    expect(shadedMs / same.length).toEqual(near(trueMs / same.length));
  }
}

export async function checkOverlappingFaults(seed: number): Promise<void> {
  const played = await play(seed);
  expect(played.outages.length).toBeGreaterThan(1);
  checkStates(played);
  checkFaults(played);
  checkPhases(played);
  checkExports(played);
}
