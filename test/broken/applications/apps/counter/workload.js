// Likes of five posts, with a model of their counts.
import { operation, workload } from "lightcone";
import { ask } from "../ask.js";

const key = (draw) => `post-${draw.between(1, 5)}`;

export default workload({
  operations: {
    like: operation({ key, call: async ({ key }, lab) => await ask(lab, `/likes/${key}`, {}) }),
    likes: operation({ key, reads: true, call: async ({ key }, lab) => await ask(lab, `/likes/${key}`) }),
  },
  finalReads: ["likes"],
  model: {
    init: () => 0,
    step: (n, { f }) => (f === "like" ? { state: n + 1, output: n + 1 } : { output: n }),
  },
});
