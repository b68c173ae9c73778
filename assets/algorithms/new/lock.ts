// A lock with a server: a client asks for it, works for a moment, and gives it back.
import { algorithm } from "lightcone";

// The types of message, each with its body.
export default algorithm<{ ASK: {}; GRANT: {}; RELEASE: {} }>()({
  nodes: ["Server", "A", "B"],
  // What the links promise: "fifo", "unordered" or "lossy".
  links: "fifo",
  // Each node begins with this state. The first client in the server's queue has the lock.
  state: () => ({ mode: "idle", queue: [] as string[] }),
  // The text on the node's lane.
  label: ({ id, state }) => (id === "Server" ? `lock: ${state.queue[0] ?? "free"}` : state.mode),
  // Actions are buttons in the window, and a hunt presses them at random.
  actions: {
    want({ state, send }) {
      if (state.mode !== "idle") return;
      state.mode = "waiting";
      send("Server", "ASK", {});
    },
  },
  inputs: { want: { nodes: ["A", "B"] } },
  // One handler for each type of message. `explain` is optional: it says what the node does, and why.
  on: {
    ASK({ state, send, explain }, _body, from) {
      state.queue.push(from);
      if (state.queue.length === 1) send(from, "GRANT", {});
      else explain(`makes ${from} wait`, `${state.queue[0]} has the lock`);
    },
    GRANT({ state, after }) {
      state.mode = "inside";
      after(50, "done");
    },
    RELEASE({ state, send }) {
      state.queue.shift();
      send(state.queue.slice(0, 1), "GRANT", {});
    },
  },
  timers: {
    done({ state, send }) {
      state.mode = "idle";
      send("Server", "RELEASE", {});
    },
  },
  // What must be true after every step, and what must be true in the end.
  always: { "one inside": (all) => all.filter((node) => node.state.mode === "inside").length <= 1 },
  atEnd: { "nobody waits": (all) => all.every((node) => node.state.mode === "idle") },
});
