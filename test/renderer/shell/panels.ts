/** Goes through the views and places of the window, with something to see in them. */
import type { RealWindow } from "./real-window.ts";

/** The views that a cluster of the store has. */
export const storeViews = [
  "cluster",
  "ring",
  "merkle",
  "raft",
  "keys",
  "storage",
  "chart",
  "events",
  "links",
  "members",
  "statistics",
  "log",
  "sql",
];

/** Two versions of a key, in conflict. */
export async function makeConflict({ running, page }: RealWindow): Promise<void> {
  await running.call("partition.make", { kind: "isolate", node: "node-1" });
  for (const node of ["node-1", "node-2"])
    await running.call("data.put", { node, key: "shade", value: `that of ${node}`, w: 1 });
  await running.call("partition.heal", { all: true });
  await page.getByRole("button", { name: "1 conflict" }).waitFor();
}

/** Shows the lab, each view and each place in turn, and calls `look` when it has been drawn. */
export async function throughTheWindow(
  real: RealWindow,
  look: (name: string) => Promise<void>,
): Promise<void> {
  const lookAt = async (name: string) => {
    await real.idle();
    await look(name);
  };
  await lookAt("the lab");
  // Cluster and Events open on their first parts.
  for (const view of storeViews.filter((id) => id !== "cluster" && id !== "events")) {
    await real.openView(view);
    await lookAt(view);
  }
  await real.page.keyboard.press("Escape");
  for (const view of ["cluster", "ring", "merkle"] as const) {
    await real.enlarge(view);
    await lookAt(`${view}, enlarged`);
    await real.page.keyboard.press("Escape");
  }
  await real.openView("outline");
  await lookAt("outline");
  for (const place of ["Lessons", "Sketch", "Recordings", "Hunts"] as const) {
    await real.goTo(place);
    await lookAt(place);
  }
}
