/** The requests of ./server.mjs, and the length that each must answer. */
import { operation, workload } from "lightcone";

const asking = (path) => async (_, lab) => {
  const { status, json, text } = await lab.http(lab.node, "http", { path });
  if (status !== 200) throw new Error(text);
  return json;
};

export default workload({
  operations: {
    plain: operation({ call: asking("/plain") }),
    script: operation({ call: asking("/script") }),
    length: operation({ reads: true, call: asking("/length") }),
  },
  finalReads: ["length"],
  model: {
    init: () => 0,
    step: (length, { f }) =>
      f === "length" ? { output: length } : { state: length + 1, output: length + 1 },
  },
});
