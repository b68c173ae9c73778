/** The server's data: keys, a set, a counter, ids and the keys of transactions. */
import { run } from "../../../programs/steps.mjs";

export const data = { keys: new Map(), set: [], sum: 0, lastId: 0, table: {} };

export const isRead = ({ f, value }) =>
  f === "txn" ? value.every(([step]) => step === "r") : ["get", "read", "count", "echo"].includes(f);

/** Each gets the request, and returns the result. */
export const operations = {
  get: ({ key }) => data.keys.get(key) ?? null,
  put: ({ key, value }) => void data.keys.set(key, value),
  delete: ({ key }) => void data.keys.delete(key),
  cas({ key, value: [from, to] }) {
    if ((data.keys.get(key) ?? null) !== from) return false;
    data.keys.set(key, to);
    return true;
  },
  add: ({ value }) => void data.set.push(value),
  read: () => [...data.set],
  increment: ({ value }) => void (data.sum += value),
  count: () => data.sum,
  generate: () => ++data.lastId,
  echo: ({ value }) => value,
  txn({ value }) {
    const { txn, after } = run(value, data.table);
    data.table = after;
    return txn;
  },
};
