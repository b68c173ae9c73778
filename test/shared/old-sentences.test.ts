import { expect, it } from "vitest";
import { isOldRequestOfType, oldFinding } from "../../shared/old-sentences.ts";

it.each([
  ['"safe" is false. ', "A: inside.", true, false, false],
  ['"safe" is false at the end. ', "A: idle. No single step is to blame.", true, true, true],
  ["", "lock.ts:3: x is not defined.", false, false, false],
])("reads the finding in: %s%s", (opening, reason, isFalse, isFalseAtEnd, blamesNoStep) => {
  expect(oldFinding("safe", opening + reason)).toEqual({ isFalse, isFalseAtEnd, blamesNoStep, reason });
});

it.each([
  ["transaction on x, y", "transaction", true],
  ["bank.transferBet…", "bank.transferBetweenAccounts", true],
  ["bank.open", "bank.close", false],
])("reads the type of the strong request: %s", (text, type, isSame) => {
  expect(isOldRequestOfType(text, type)).toBe(isSame);
});
