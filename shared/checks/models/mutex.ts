/**
 * A lock that is either held or free. It is Knossos's mutex: it does not ask who holds it, so any client may release it,
 * and it is not reentrant.
 */
import type { Operation } from "../types.ts";
import {
  type Action,
  isUnknown,
  type Model,
  showsNothing,
  unknownFunction,
  verifyAcknowledgement,
  wrongInitial,
  wrongShape,
} from "./model.ts";

const turning = (from: string, to: string): Action => ({
  effect: to,
  isRead: false,
  apply: (state) => (state === from ? to : null),
  needs: from,
});
const acquire = turning("free", "held");
const release = turning("held", "free");

function verify(operation: Operation): void {
  const { f, input } = operation;
  if (f !== "acquire" && f !== "release") throw unknownFunction("mutex", ["acquire", "release"], operation);
  if (input !== null) throw wrongShape(operation, "input", "no value (the name of a lock is its key)");
  verifyAcknowledgement(operation);
}

export const mutex: Model = {
  name: "mutex",
  description: "Locks by key, free at first (held with the initial value true): acquire() and release().",
  verify,
  compile: (operations, _pace, _isExact, initial = false) => {
    if (typeof initial !== "boolean") throw wrongInitial("true (held) or false (free)", initial);
    return {
      initial: initial ? "held" : "free",
      actions: operations.map(({ f }) => (f === "acquire" ? acquire : release)),
      show: (state) => `is ${state}`,
    };
  },
  shownBy: (reader) =>
    reader.f === "release" && !isUnknown(reader)
      ? ({ f }) => (f === "acquire" ? "held" : null)
      : showsNothing,
};
