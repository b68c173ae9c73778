/** Likes and views add to one count, which must not exceed their number. */
const calling = (method, path) => async (_, lab) => {
  const { status, json, text } = await lab.http(lab.node, "http", { method, path });
  if (status !== 200) throw new Error(text);
  return json;
};

export default {
  operations: {
    like: { call: calling("POST", "/like") },
    view: { call: calling("POST", "/view") },
    count: { reads: true, weight: 0, call: calling("GET", "/count") },
  },
  finalReads: () => [{ f: "count" }],
  check: {
    *"nothing counts twice"(history) {
      const { length } = history.filter(({ f }) => f !== "count");
      const read = history.find(({ f, output }) => f === "count" && output > length);
      if (read !== undefined) yield { operations: [read], message: `Only ${length} requests were made.` };
    },
  },
};
