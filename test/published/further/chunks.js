// A file goes out in five chunks. The bug: the receiver appends them in the order of arrival.
import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["S", "R"],
  links: "unordered",
  options: { bug: true },
  state: () => ({ text: "", parts: {} }),
  inputs: { upload: { nodes: ["S"], times: 1 } },
  actions: {
    upload(n) {
      [..."abcde"].forEach((c, i) => n.send("R", "CHUNK", { i, c }));
    },
  },
  on: {
    CHUNK({ state: s, options }, { i, c }) {
      if (options.bug) {
        s.text = s.text.concat(c);
        return;
      }
      s.parts[i] = c;
      while (s.parts[s.text.length]) s.text += s.parts[s.text.length];
    },
  },
  always: { "the file is intact": ([, r]) => "abcde".startsWith(r.state.text) },
});
