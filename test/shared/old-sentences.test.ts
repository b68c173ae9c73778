import { expect, it } from "vitest";
import { isOldRequestOfType, oldFinding, oldRefusalKind, oldShortfall } from "../../shared/old-sentences.ts";

it.each([
  ["node-4 did not answer within 2500 ms.", { kind: "node", node: "node-4" }],
  ["None of the owners (node-4) can be reached.", { kind: "replicas" }],
  ["The put had 0 of 1 durable copies (w) within 2000 ms.", { kind: "replicas" }],
  ["The put had 1 of 2 replies (r) within 2000 ms.", { kind: "replicas", lower: "r" }],
  [
    "A put needs 3 durable copies (w), but node-2 cannot be reached: try again later or ask for a smaller quorum.",
    { kind: "replicas", lower: "w" },
  ],
  ["node-1, the leader of Raft group 0, did not confirm the request in time.", undefined],
])("reads the shortfall in: %s", (message, shortfall) => {
  expect(oldShortfall("timed_out", message)).toEqual(shortfall);
  expect(oldShortfall("bad_value", message)).toBeUndefined();
});

it.each([
  ['"safe" is false. ', "A: inside.", true, false, false],
  ['"safe" is false at the end. ', "A: idle. No single step is to blame.", true, true, true],
  ["", "lock.ts:3: x is not defined.", false, false, false],
])("reads the finding in: %s%s", (opening, reason, isFalse, isFalseAtEnd, blamesNoStep) => {
  expect(oldFinding("safe", opening + reason)).toEqual({ isFalse, isFalseAtEnd, blamesNoStep, reason });
});

it("recognises the refusal of a node of the same name", () => {
  expect(oldRefusalKind("it calls itself node-1, and so does this node")).toBe("same-name");
  expect(oldRefusalKind("its introduction is malformed")).toBeUndefined();
});

it.each([
  ["transaction on x, y", "transaction", true],
  ["bank.transferBet…", "bank.transferBetweenAccounts", true],
  ["bank.open", "bank.close", false],
])("reads the type of the strong request: %s", (text, type, isSame) => {
  expect(isOldRequestOfType(text, type)).toBe(isSame);
});
