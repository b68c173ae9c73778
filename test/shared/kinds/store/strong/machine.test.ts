import { expect, it } from "vitest";
import { idempotencyWindow } from "../../../../../shared/clock/dotted.ts";
import { asRequestId } from "../../../../../shared/ids.ts";
import { builtInModules } from "../../../../../shared/kinds/store/tables/modules.ts";
import { Machine, mutationOfRow } from "../../../../../shared/kinds/store/strong/machine.ts";
import { refused } from "../../../../../shared/kinds/store/strong/idempotency.ts";
import type { Command, TransactionStep, Write } from "../../../../../shared/kinds/store/strong/operations.ts";

function scene(machine = new Machine(builtInModules, [], 0)) {
  let index = 0;
  const apply = (write: Write, more: Partial<Command> = {}) =>
    machine.apply(++index, { request: asRequestId("r"), write, at: 0, age: 0, ...more }, []);
  return { machine, apply };
}

const put = { kind: "put", key: "k", value: "v" } as const;
const get = { kind: "get", key: "k" } as const;
const steps = (...success: TransactionStep[]): Write => ({
  kind: "transaction",
  compare: [],
  success,
  failure: [],
});

it("a version tells a value that was written again from the one that was read", () => {
  const { apply } = scene();
  for (const write of [put, { kind: "delete", key: "k" } as const, put]) apply(write);
  expect(apply({ ...put, expected: { version: 1 } })).toMatchObject({ error: { code: "compare_failed" } });
  expect(apply({ ...put, expected: { value: "v" } }).ok).toBe(true);
});

it("a get sees the earlier steps of its transaction", () => {
  expect(scene().apply(steps(get, put, get, { kind: "delete", key: "k" }, get))).toMatchObject({
    result: { results: [{ value: null }, { version: 1 }, { value: "v" }, { version: 0 }, { value: null }] },
  });
});

it("a transaction whose result is too large writes nothing", () => {
  const { machine, apply } = scene();
  expect(apply(steps({ ...put, value: "x".repeat(2 ** 20) }, get, get, get, get))).toMatchObject({
    error: { code: "too_large" },
  });
  expect(machine.tables.count).toBe(0);
});

it("a name is kept for 24 hours of the group's age, through a snapshot and whatever the wall clock says", () => {
  const first = scene();
  first.apply(put, { token: "t" });
  const rows = first.machine.snapshot(1).flatMap((chunk) => chunk.rows.map(mutationOfRow));
  const { machine, apply } = scene(new Machine(builtInModules, rows, 0));
  expect(apply(put, { token: "t", age: idempotencyWindow, at: 100 * idempotencyWindow })).toMatchObject({
    repeated: true,
  });
  apply(put, { age: idempotencyWindow + 1 });
  expect(machine.tables.size("strong", "requests")).toBe(0);
});

it("a name that version 0.1.0 remembered has no digest, and still answers a retry", () => {
  const row = { key: "k", age: 0, outcome: { ok: true, result: 0, changed: 1, index: 7 } };
  const machine = new Machine(
    builtInModules,
    [{ module: "strong", table: "requests", key: "put t k", row }],
    0,
  );
  expect(scene(machine).apply(put, { token: "t" })).toMatchObject({ index: 7, repeated: true });
});

it("a write that the leader refused changes nothing on a member that does not know the mark", () => {
  const { machine, apply } = scene();
  apply(put);
  const before = machine.tables.digest();
  const { isNameTaken: _, ...command } = refused({
    request: asRequestId("r"),
    write: put,
    token: "t",
    at: 0,
    age: 0,
  });
  expect(apply(command.write, command)).toMatchObject({ error: { code: "compare_failed" } });
  expect(machine.tables.digest()).toBe(before);
});

it("a compare-and-set that failed under a name does not succeed as a late copy", () => {
  const { apply } = scene();
  const swap = { ...put, value: "w", expected: { value: "v" } };
  expect([apply(swap, { token: "t" }).ok, apply(put).ok, apply(swap, { token: "t" }).ok]).toEqual([
    false,
    true,
    false,
  ]);
});
