/** An application with its database in the lab's window, over real processes. */
import { afterAll, describe, expect, it } from "vitest";
import { isServerMissing } from "../../../installed.ts";
import { applicationOn } from "../../../main/kinds/system/lab/application/application.ts";
import { RealWindow } from "../../shell/real-window.ts";
import { labelOf } from "../../timeline/story/by-hand.ts";

describe.skipIf(isServerMissing("postgres"))("two instances in front of PostgreSQL", () => {
  const real = new RealWindow(2, { system: applicationOn("postgres") });
  afterAll(() => real.end());

  it("loses an answer from the palette, and marks it", { timeout: 180_000 }, async () => {
    await real.start();
    await real.open();
    await real.panel("inspector").getByRole("heading", { name: "db is the primary" }).waitFor();
    await real.running.call("node.call", { node: "app-2", request: { kind: "add" } });
    await real.command("Lose the next response of db to a write");
    await expect.poll(() => real.running.acts("lose-answers")).toHaveLength(1);
    await expect(real.running.call("node.call", { node: "app-1", request: { kind: "add" } })).rejects.toThrow(
      "The database has failed",
    );
    await real.running.call("node.call", { node: "app-2", request: { kind: "read" } });
    await labelOf(real.page, "answer lost: COMMIT").waitFor();
    expect(real.complaints).toEqual([]);
  });
});
