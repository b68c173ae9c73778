// Kafka before KIP-101. The bug: a follower that restarts cuts its log to its high watermark, and may then be made leader.
import { algorithm } from "lightcone";
const fetch = (n) => {
  if (n.id === "B" && !n.disk.leads) {
    n.send("A", "FETCH", { at: n.disk.log.length });
    n.after(40, "fetch");
  }
};
export default algorithm()({
  nodes: ["Z", "A", "B"],
  links: "lossy",
  crashes: 1,
  options: { bug: true },
  state: () => ({}),
  disk: (id) => ({ leads: id === "A", log: [], mark: 0 }),
  label: (n) =>
    n.id === "Z"
      ? "controller"
      : `${n.disk.leads ? "leader" : "follower"} [${n.disk.log}] mark ${n.disk.mark}`,
  inputs: { produce: { nodes: ["A"] } },
  start(n) {
    if (n.id === "Z") n.after(150, "session");
    if (n.id === "A") n.after(50, "ping");
    if (n.options.bug && !n.disk.leads) n.disk.log.length = n.disk.mark;
    fetch(n);
  },
  actions: {
    produce(n, v) {
      n.disk.log.push(v);
    },
  },
  timers: {
    fetch,
    ping(n) {
      n.send("Z", "PING", {});
      n.after(50, "ping");
    },
    session(n) {
      n.send("B", "LEAD", {});
    },
  },
  on: {
    PING(n) {
      n.after(150, "session");
    },
    LEAD(n) {
      n.disk.leads = true;
    },
    FETCH(n, { at }) {
      const d = n.disk;
      while (d.mark < at) n.output(d.log[d.mark++]);
      n.send("B", "RECORDS", { at, records: d.log.slice(at), mark: d.mark });
    },
    RECORDS({ disk: d }, { at, records, mark }) {
      if (d.leads || at !== d.log.length) return;
      d.log.push(...records);
      d.mark = Math.max(d.mark, Math.min(mark, d.log.length));
    },
  },
  always: {
    "the new leader has all acknowledged records": ([, a, b]) =>
      !b.disk.leads || a.outputs.every((v) => b.disk.log.includes(v)),
  },
});
