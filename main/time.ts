/**
 * One common time for a lab and all its nodes, even when the wall clock is set.
 *
 * A process that reads the wall clock at its start and then counts on its own has consistent times. But the wall clock
 * is sometimes set (by NTP, or after the machine has slept). A node that starts later could then be hours away from the
 * others: its lane would lie in their future, and messages would arrive before they are sent. All processes of a
 * machine share the clock that the system counts from its own start. So the lab reads the wall clock once, and tells
 * its nodes which time it had at the zero of that shared clock.
 *
 * A node without a lab reads the wall clock itself.
 */
const variable = "LIGHTCONE_TIME_ORIGIN";

/** The time of the machine's own clock at the zero of this process's `performance.now()`, in milliseconds. */
function processZero(): number {
  // The process may be interrupted between the two readings, so the pair with the smallest difference is used.
  let best = { apart: Infinity, zero: 0 };
  for (let round = 0; round < 5; round++) {
    const before = performance.now();
    const machine = Number(process.hrtime.bigint()) / 1e6;
    const after = performance.now();
    if (after - before < best.apart) best = { apart: after - before, zero: machine - (before + after) / 2 };
  }
  return best.zero;
}

const zero = processZero();
const inherited = Number(process.env[variable] ?? Number.NaN);
/** The wall clock's time at the zero of the machine's own clock. */
export const origin = Number.isFinite(inherited) ? inherited : performance.timeOrigin - zero;

/** Milliseconds since the epoch, with fractions. Never runs backwards, and goes on while the process is paused. */
export const now = (): number => origin + zero + performance.now();

/** Environment variables for processes that must use the same time. */
export const sharedTime: Readonly<Record<string, string>> = { [variable]: String(origin) };

/** This time, with its timers. */
export const hostTime = {
  now,
  after(this: void, ms: number, action: () => void): () => void {
    const timer = setTimeout(action, ms);
    return () => clearTimeout(timer);
  },
};

/** Has the setting of the nodes' time as JSON (shared/node/node-time.ts). A node needs it before its first step. */
export const nodeTimeVariable = "LIGHTCONE_NODE_TIME";
