/** Simulated runs of algorithms, as their recordings have them. */
import { loadAlgorithm } from "../../../../../shared/kinds/algorithm/load.ts";
import { withVerdicts } from "../../../../../shared/scenario/verdict-events.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { infoOf } from "../../../../../shared/kinds/algorithm/info.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";

/** Its messages and their fields have the names of the store's. */
const probe = `import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["Z", "A", "B"],
  links: "fifo",
  state: (id) => ({ mode: id === "Z" ? "boss" : "idle", seen: { count: 0, by: "" }, fixed: 1 }),
  disk: () => ({ saved: 0 }),
  label: (n) => n.state.mode,
  actions: {
    tell({ send, peers }, value) {
      send(peers, "TELL", { value, version: "1:A", text: "t", restated: true, span: "s", trace: "t" });
      send("A", "OFFER", {});
    },
    enter({ state, after }) { state.mode = "inside"; after(50, "leave"); after(10, "nothing"); },
    decide({ output }) { output("yes"); },
    note({ send, id }) { send(id, "READ", { word: "inside" }); },
    beat({ after }) { after(10, "beat"); },
    fail() { throw new Error("Oops"); },
  },
  on: {
    TELL({ state, disk }, body, from) { state.seen = { count: state.seen.count + 1, by: from }; disk.saved += 1; },
    OFFER() {}, READ() {}, BEAT() {},
  },
  timers: {
    leave({ state }) { state.mode = "idle"; },
    nothing() {},
    beat({ send, after }) { send("B", "BEAT", {}); after(10, "beat"); },
  },
  traitor: { on: { TELL() {} } },
  always: { "one inside": (all) => all.filter((n) => n.state.mode === "inside").length < 2 },
  atEnd: { "all told": (all) => all.some((n) => n.disk.saved > 0) },
});`;

const algorithm = loadAlgorithm({ file: "probe.js", text: probe });

export const act = (node: string, action: string, value?: string): string =>
  `{ act: { node: ${node}, action: ${action}${value === undefined ? "" : `, value: ${value}`} } }`;

/** Each step comes 20 ms after the one before it. */
export function played(steps: readonly string[], settings = "{}"): EventLog {
  const text = `name: Probe
cluster: { kind: ./probe.js, nodes: [Z, A, B], settings: ${settings} }
steps:
${[...steps, "{ note: end }"].map((step) => `  - { after: 20ms, do: ${step} }`).join("\n")}
expect: [{ always: one inside }, { at-end: all told }]`;
  const scenario = parseScenario(text, "probe.yaml", infoOf(algorithm));
  const { record, verdict } = simulate({
    scenario,
    algorithm,
    seed: 1,
    version: "test",
    buggify: false,
    hasher: null,
  });
  return EventLog.of(withVerdicts(record, verdict));
}

export const waits = (count: number): string[] => Array.from({ length: count }, () => "{ note: wait }");
