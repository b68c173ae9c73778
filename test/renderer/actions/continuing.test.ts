/** What the window says about an attempt to continue a demonstration. */
import { expect, it, onTestFinished } from "vitest";
import { useContinuation, watchChoices } from "../../../renderer/actions/continuing.ts";
import { labStore } from "../../../renderer/base/store.ts";

it("shows why an attempt has failed until the next choice", async () => {
  onTestFinished(watchChoices());
  const { prepareFor } = labStore.getState();
  useContinuation.setState({ failure: "The new cluster differs." });
  await prepareFor("lab.state");
  expect(useContinuation.getState().failure).toBe("The new cluster differs.");
  await prepareFor("hand.deliverAll");
  expect(useContinuation.getState().failure).toBeNull();
});
