/** Looks at a lab that a command of the manual has started. */
import { expect, onTestFinished } from "vitest";
import { connect } from "../../../main/client/main.ts";
import { eventually } from "../../eventually.ts";

/** Connects to the address that the lab prints, and waits until it shows these nodes as running. */
export async function labShowing(nodes: readonly string[], printed: () => string) {
  const address = await eventually(() => {
    const [found] = /^http:\/\/127\.0\.0\.1:\d+\/#token=\S+$/m.exec(printed()) ?? [];
    if (found === undefined) throw new Error(`The lab has printed no address:\n${printed()}`);
    return found;
  });
  expect(await (await fetch(address)).text()).toContain("<title>Lightcone");
  const lab = await connect({ address });
  onTestFinished(() => lab.close());
  await eventually(async () => {
    const state = await lab.call("lab.state", {});
    expect(state.nodes.map(({ id, status }) => `${id} ${status}`).toSorted()).toEqual(
      nodes.map((node) => `${node} running`),
    );
  });
  return lab;
}
