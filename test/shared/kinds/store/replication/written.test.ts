/** What the response to a repeated request may say about the first write. */
import { expect, it } from "vitest";
import type { Version } from "../../../../../shared/clock/dotted.ts";
import type { OperationResult } from "../../../../../shared/kinds/store/replication/types.ts";
import { confirmsValue } from "../../../../../shared/kinds/store/replication/written.ts";
import { nodes } from "./effects.ts";

const first: Version = { dot: { node: nodes.a, counter: 1 }, value: "milk", at: 0 };
const later: Version = { dot: { node: nodes.a, counter: 2 }, value: "tea", at: 1 };

function repeatedWith(version: Version, digest?: string): OperationResult {
  const marks = [{ token: "t", dot: first.dot, at: 0, ...(digest !== undefined && { digest }) }];
  const state = { context: { a: version.dot.counter }, versions: [version], marks };
  return { repeated: true, state } as Partial<OperationResult> as OperationResult;
}

it("confirms the value of a retry whose record has a digest", () => {
  expect(confirmsValue(repeatedWith(later, "digest"), "t", "milk")).toBe(true);
});

it("confirms a value by a record without a digest only while its version shows that value", () => {
  expect(confirmsValue(repeatedWith(first), "t", "milk")).toBe(true);
  expect(confirmsValue(repeatedWith(first), "t")).toBe(false);
  expect(confirmsValue(repeatedWith(later), "t", "tea")).toBe(false);
});
