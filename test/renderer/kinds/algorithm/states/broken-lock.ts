/** A lock that lets two nodes in, and the recording of a run in which it does. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inProcess } from "../../../../command/in-process.ts";

/** Every node agrees to every request, so nothing keeps a second one out. */
export const brokenLock = `import { algorithm } from "lightcone";

export default algorithm<{ ASK: {}; OK: {} }>()({
  name: "A lock",
  nodes: ["A", "B", "C"],
  options: { stayMs: 50 },
  state: () => ({ mode: "idle", oks: 0, entered: 0 }),
  label: (n) => n.state.mode,
  actions: {
    want({ state: s, send, peers }) {
      Object.assign(s, { mode: "wanting", oks: 0 });
      send(peers, "ASK", {});
    },
  },
  on: {
    ASK: ({ send }, _body, from) => send(from, "OK", {}),
    OK({ state: s, peers, after, options }) {
      if (++s.oks < peers.length) return;
      s.mode = "inside";
      after(options.stayMs, "leave");
    },
  },
  timers: { leave: ({ state: s }) => void Object.assign(s, { mode: "idle", entered: s.entered + 1 }) },
  always: { "one inside": (all) => all.filter((n) => n.state.mode === "inside").length < 2 },
  atEnd: { "nobody waits": (all) => all.every((n) => n.state.mode === "idle") },
});
`;

const bothAsk = `name: Both ask
cluster: { kind: ./lock.ts, nodes: [A, B, C] }
steps:
  - do: [{ act: { node: A, action: want } }, { act: { node: B, action: want } }]
  - { after: 200ms, do: { act: { node: C, action: want } } }
  - { after: 200ms, do: { note: end } }
expect: [{ always: one inside }, { at-end: nobody waits }]
`;

export function brokenLockSession(): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), "lock-"));
  try {
    writeFileSync(join(cwd, "lock.ts"), brokenLock);
    writeFileSync(join(cwd, "both.yaml"), bothAsk);
    inProcess(["simulate", "both.yaml", "--allow-code", "--out", "run"], { cwd });
    return readFileSync(join(cwd, "run", "session.lightcone"));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
