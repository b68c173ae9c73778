/**
 * `lightcone explore` beside Spin and the checkout in `BASE`, on Ricart-Agrawala with four nodes that each ask once.
 * All must find the same number of states. It needs `spin` and `gcc`, whose own time is not counted.
 */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { baseLightcone, costOf, inScratchFolder, ownLightcone } from "./command-cost.ts";
import { median, report } from "./report.ts";

const rounds = Number(process.env["ROUNDS"] ?? 3);

/** The modes are idle, waiting, inside and done. `deferred` has a bit for each node. */
const javaScript = `import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["A", "B", "C", "D"],
  state: () => ({ mode: 0, clock: 0, asked: 0, oks: 0, deferred: 0 }),
  inputs: { want: { times: 10 } },
  actions: {
    want({ state, send, peers }) {
      if (state.mode !== 0) return;
      state.mode = 1;
      state.asked = ++state.clock;
      send(peers, "ASK", { at: state.asked });
    },
  },
  on: {
    ASK({ state, send, id, all }, { at }, from) {
      state.clock = Math.max(state.clock, at);
      const isFirst = state.asked < at || (state.asked === at && id < from);
      if (state.mode === 2 || (state.mode === 1 && isFirst)) state.deferred |= 1 << all.indexOf(from);
      else send(from, "OK", {});
    },
    OK({ state, peers, after }) {
      if (++state.oks < peers.length) return;
      state.mode = 2;
      after(50, "leave");
    },
  },
  timers: {
    leave({ state, send, all }) {
      state.mode = 3;
      send(all.filter((_, at) => (state.deferred >> at) & 1), "OK", {});
      state.deferred = 0;
    },
  },
  always: { "one inside": (all) => all.filter(({ state }) => state.mode === 2).length < 2 },
});`;

/** The message 0 is OK, and any other is ASK. */
const promela = `#define N 4
chan link[N * N] = [2] of { byte };
byte inside;
inline receive(from) {
  link[from * N + _pid]?at;
  if
  :: at == 0 ->
    oks++;
    if :: oks == N - 1 -> mode = 2; inside++; assert(inside < 2) :: else fi
  :: else ->
    clk = (at > clk -> at : clk);
    if
    :: mode == 2 || (mode == 1 && (asked < at || (asked == at && _pid < from))) -> deferred = deferred | (1 << from)
    :: else -> link[_pid * N + from]!0
    fi
  fi;
  at = 0
}
active [N] proctype Node() {
  byte mode, clk, asked, oks, deferred, at, i;
end:
  do
  :: d_step {
    mode == 0 -> mode = 1; clk++; asked = clk;
    for (i : 0 .. N - 1) { if :: i != _pid -> link[_pid * N + i]!asked :: else fi };
    i = 0
  }
  :: d_step {
    mode == 2 -> mode = 3; inside--;
    for (i : 0 .. N - 1) { if :: (deferred >> i) & 1 -> link[_pid * N + i]!0 :: else fi };
    i = 0; deferred = 0
  }
  :: d_step { receive(0) }
  :: d_step { receive(1) }
  :: d_step { receive(2) }
  :: d_step { receive(3) }
  od
}
`;

export const exploreBesideSpin = (): Promise<void> =>
  inScratchFolder(async (cwd) => {
    writeFileSync(join(cwd, "ra.js"), javaScript);
    writeFileSync(join(cwd, "ra.pml"), promela);
    execFileSync("spin", ["-a", "ra.pml"], { cwd });
    execFileSync("gcc", ["-O2", "-DSAFETY", "-o", "pan", "pan.c"], { cwd });
    const words = "explore ra.js --actions 4 --timeouts 4 --crashes 0 --time 1h".split(" ");
    const secondsOf = (...command: string[]) => costOf(command, cwd, /1,?412,?505 states/).seconds;
    const runs = Array.from({ length: rounds }, () => ({
      spin: secondsOf("./pan"),
      own: secondsOf(...ownLightcone, ...words),
      oneJob: secondsOf(...ownLightcone, ...words, "--jobs", "1"),
      base: baseLightcone && secondsOf(...baseLightcone, ...words),
    }));
    report({
      bench: "explore-spin",
      value: median(runs.map(({ own, spin }) => own / spin)),
      unit: "times Spin's processor time",
      target: 2,
      better: "lower",
      detail: { runs },
    });
  });
