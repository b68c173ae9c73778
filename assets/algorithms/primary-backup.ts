// Primary-backup replication (Alsberg and Day 1976). The primary acknowledges a write when the backup has it.
// Each takes the other's silence for a crash. If it was only a delay, there are two primaries.
import { algorithm } from "lightcone";

export default algorithm<{ BEAT: {}; COPY: { value: string }; ACK: {} }>()({
  name: "Primary-backup",
  about: "Replication with failover: the backup takes over when the primary falls silent.",
  nodes: ["A", "B"],
  links: "fifo",
  maxDelay: 50,
  crashes: 1,
  restarts: false,
  duration: 3000,
  options: { beat: 200, timeout: 500 },
  state: (id) => ({ primary: id === "A", alone: false, log: [] as string[], pending: [] as string[] }),
  label: (n) => (n.state.primary ? "primary" : "backup"),
  start(n) {
    if (n.all.length !== 2) throw new Error("Primary-backup needs exactly two nodes.");
    if (n.state.primary) n.after(0, "beat");
  },
  actions: {
    // An output is the acknowledgement for the client.
    write(n, value: string) {
      if (!n.state.primary) return n.explain(`ignores ${value}`, "it is not the primary");
      n.state.log.push(value);
      if (n.state.alone) {
        n.explain(`acknowledges ${value}`, "it works alone, and waits for no copy");
        return n.output(value);
      }
      if (n.state.pending.length === 0) n.after(n.options.timeout, "silence");
      n.state.pending.push(value);
      n.send(n.peers, "COPY", { value });
    },
  },
  on: {
    BEAT(n) {
      if (!n.state.primary) n.after(n.options.timeout, "silence");
    },
    COPY(n, { value }, from) {
      if (n.state.primary) return n.explain(`ignores the copy of ${value}`, "it is a primary itself");
      n.state.log.push(value);
      n.send(from, "ACK", {});
    },
    ACK(n) {
      if (n.state.alone) return;
      const value = n.state.pending.shift()!;
      n.explain(`acknowledges ${value}`, "the backup has confirmed a copy");
      n.output(value);
      if (n.state.pending.length > 0) n.after(n.options.timeout, "silence");
      else n.cancel("silence");
    },
  },
  timers: {
    beat(n) {
      if (n.state.alone) return;
      n.send(n.peers, "BEAT", {});
      n.after(n.options.beat, "beat");
    },
    // The other node seems to have crashed, so this one goes on alone.
    silence(n) {
      if (n.state.primary) n.explain("goes on alone", "its time is up, and an ACK is missing");
      else n.explain("takes over", `it has had no heartbeat for ${n.options.timeout} ms`);
      n.state.primary = true;
      n.state.alone = true;
      for (const value of n.state.pending) n.output(value);
      n.state.pending = [];
    },
  },
  always: {
    "one primary": (all) => all.filter((n) => n.up && n.state.primary).length < 2,
    "no acknowledged write is lost"(all) {
      const acknowledged = all.flatMap((n) => n.outputs) as string[];
      return all.every((n) => !n.up || acknowledged.every((value) => n.state.log.includes(value)));
    },
  },
});
