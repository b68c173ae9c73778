// Each order of the shop gets one mail, perhaps later.
async function ask(lab, method, key) {
  const { status, json, text } = await lab.http(lab.node, "http", { method, path: `/${key}` });
  if (status === 200) return json;
  throw status === 409 ? lab.refused(text) : new Error(text);
}

const acceptedIn = (history) => history.filter(({ f, outcome }) => f === "order" && outcome === "ok");

export default {
  operations: {
    order: { key: (draw) => `order-${draw.unique()}`, call: ({ key }, lab) => ask(lab, "POST", key) },
    mails: { reads: true, weight: 0, call: ({ key }, lab) => ask(lab, "GET", key) },
  },
  finalReads: (history) => acceptedIn(history).map(({ key }) => ({ f: "mails", key })),
  isEventual: true,
  *check(history) {
    const wrong = history.filter(
      ({ f, outcome, output }) => f === "mails" && outcome === "ok" && output !== 1,
    );
    for (const order of acceptedIn(history))
      for (const read of wrong.filter(({ key }) => key === order.key))
        yield { operations: [order, read], message: `${order.key} got ${read.output} mails.` };
  },
};
