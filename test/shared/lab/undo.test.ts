import { expect, it } from "vitest";
import { UndoStack } from "../../../shared/lab/undo.ts";

it("takes back the newest act that still stands, and passes over those overtaken", async () => {
  const stack = new UndoStack();
  const undone: string[] = [];
  let stands = true;
  const act = (label: string, isStanding: () => boolean) => ({
    label,
    now: `${label} is undone`,
    stands: isStanding,
    undo: () => void undone.push(label),
  });
  stack.push(act("first", () => true));
  stack.push({ ...act("second", () => stands), node: "B" });
  expect(stack.describe()).toEqual({ undo: "second", undoNode: "B" });
  stands = false;
  expect(stack.describe()).toEqual({ undo: "first" });
  expect(await stack.undo()).toMatchObject({ label: "first", now: "first is undone" });
  expect(stack.describe().undo).toBeNull();
  expect(await stack.undo()).toBeNull();
  expect(undone).toEqual(["first"]);
});

it("an act that cannot be taken back fails once and is gone", async () => {
  const stack = new UndoStack();
  stack.push({ label: "x", now: "x", stands: () => true, undo: () => Promise.reject(new Error("no")) });
  await expect(stack.undo()).rejects.toThrow("no");
  expect(stack.describe().undo).toBeNull();
});
