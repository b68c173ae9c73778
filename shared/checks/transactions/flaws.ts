/** The anomalies of transactions that one read proves, without a cycle. */
import { asSentence } from "../../text/phrases.ts";
import { blamed, blamedBoth, keyName } from "../describe.ts";
import type { Anomaly, AnomalyKind, Refutation } from "../types.ts";
import { inShort, type Value } from "../value.ts";
import {
  lastWriteOf,
  named,
  operationsOf,
  type Transaction,
  type Versions,
  type Write,
} from "./transaction.ts";

const readIn = (key: string, value: Value) => `read ${inShort(value)} in ${keyName(key)}`;

const reading = (reader: Transaction, key: string, value: Value) =>
  asSentence(`${named(reader)} ${readIn(key, value)}`);

export const anomalyOf = (kind: AnomalyKind, { by, key, value }: Write, reader: Transaction): Anomaly => ({
  kind,
  key,
  value,
  wrote: by.operation.id,
  saw: reader.operation.id,
});

export const unwritten = (
  reader: Transaction,
  key: string,
  value: Value,
  verb: Versions["verb"],
): Refutation => ({
  summary: `A read shows ${inShort(value)} in ${keyName(key)}, which nobody ${verb}.`,
  proof: operationsOf(reader),
  why: [
    reading(reader, key, value),
    `No transaction of the history ${verb} ${inShort(value)} to ${keyName(key)}.`,
  ],
  anomaly: { kind: "unexpected", key, value, saw: reader.operation.id },
  blame: blamed(reader.operation, `${readIn(key, value)}, which nobody ${verb}`, null, value),
});

export const aborted = (reader: Transaction, write: Write, verb: Versions["verb"]): Refutation => ({
  summary: `A read shows ${inShort(write.value)} in ${keyName(write.key)}, which only a failed transaction ${verb} (G1a).`,
  proof: operationsOf(write.by, reader),
  why: [
    reading(reader, write.key, write.value),
    `It comes from ${named(write.by)}, which was recorded as failed: if it only got no answer in time, record it as info.`,
  ],
  anomaly: { ...anomalyOf("aborted", write, reader), name: "G1a" },
  blame: blamedBoth(
    reader.operation,
    `${readIn(write.key, write.value)}, which only a failed transaction ${verb}`,
    write.by.operation,
    write.value,
  ),
});

export function intermediate(
  reader: Transaction,
  write: Write,
  verb: Versions["verb"],
  label: string,
): Refutation {
  const { by, key, value } = write;
  const last = lastWriteOf(by, key)!.value;
  return {
    summary: `Not ${label}: a read shows ${inShort(value)} in ${keyName(key)}, from the middle of another transaction (G1b).`,
    proof: operationsOf(by, reader),
    why: [
      asSentence(`${named(by)} ${verb} ${inShort(value)} to ${keyName(key)}, and then ${inShort(last)}`),
      reading(reader, key, value),
      "Others may only see the key as it was before that transaction, or after all of it.",
    ],
    anomaly: { ...anomalyOf("intermediate", write, reader), expected: last, name: "G1b" },
    blame: blamed(
      reader.operation,
      `${readIn(key, value)} from the middle of a transaction, whose last write there is ${inShort(last)}`,
      by.operation,
      value,
    ),
  };
}

/** `expected` is absent when the read shows a write that the transaction makes only later. */
export const internal = (reader: Transaction, key: string, value: Value, expected?: Value): Refutation => ({
  summary: `A transaction does not see its own writes in their order, or sees ${keyName(key)} change under it.`,
  proof: operationsOf(reader),
  why: [
    asSentence(`${named(reader)} read ${keyName(key)} as ${inShort(value)}`),
    expected === undefined
      ? "That shows a write which it made only later."
      : `After its own steps before that it had to read ${inShort(expected)}.`,
  ],
  anomaly: {
    kind: "internal",
    key,
    value,
    saw: reader.operation.id,
    ...(expected !== undefined && { expected }),
  },
  blame: blamed(
    reader.operation,
    `read ${keyName(key)} as ${inShort(value)}, ${expected === undefined ? "with a write that it made only later" : `but after its own steps it had to read ${inShort(expected)}`}`,
  ),
});
