import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isServerMissing } from "../../../../../installed.ts";
import { SystemCluster } from "../cluster.ts";
import { add, applicationOn, expectCutsToReach, expectDoneButUnanswered, numbersAt } from "./application.ts";

describe.skipIf(isServerMissing("postgres"))("an application in front of PostgreSQL", () => {
  let cluster: SystemCluster;
  beforeAll(async () => void (cluster = await SystemCluster.start(applicationOn("postgres"))), 120_000);
  afterAll(() => cluster.close());

  it("starts after its database, makes its table once, and leaves each part its driver", async () => {
    expect(cluster.backend.info).toMatchObject({
      nodes: ["app-1", "app-2", "db"],
      clientNodes: ["app-1", "app-2"],
    });
    const others = await numbersAt(cluster, "app-2");
    expect(await add(cluster, "app-2", 1)).toMatchObject({ ok: true });
    await cluster.lab.faults.kill("app-1");
    await cluster.lab.faults.wipe("app-1");
    await cluster.lab.faults.restart("app-1", "keep");
    await expect.poll(() => numbersAt(cluster, "app-1"), { timeout: 20_000 }).toEqual([1, ...others]);
    expect([cluster.view("app-1").role, cluster.view("db").role]).toEqual([null, "primary"]);
    expect(await cluster.backend.invoke("db", "client", { f: "get", key: "k" })).toMatchObject({ ok: true });
    expect(() => cluster.backend.invoke("app-1", "client", { f: "promote" })).toThrow(
      "Numbers has no operation",
    );
  });

  it.each([
    [
      10,
      { to: "db" },
      "db",
      { request: "COMMIT", writes: ["INSERT INTO numbers"], caller: "app-1", as: "reset" },
    ],
    [20, { from: "app-1", after: "commit", as: "timeout" }, "db", { request: "COMMIT", as: "timeout" }],
    [
      30,
      { to: "app-1", after: "POST /numbers", times: 1 },
      "app-1",
      { request: "POST /numbers", writes: ["POST /numbers"], ofClient: true },
    ],
  ] as const)("stores %i although the answer is lost by %o", async (value, loss, node, detail) => {
    await expectDoneButUnanswered(cluster, loss, value, { node, detail });
  });

  it("keeps a client waiting, and resets its connection when the loss ends", async () => {
    cluster.loseAnswers({ callers: "clients", as: "timeout" });
    let outcome: unknown;
    void add(cluster, "app-2", 40).then((answer) => (outcome = answer));
    await expect.poll(() => numbersAt(cluster, "app-1")).toContain(40);
    await expect.poll(async () => (await cluster.recorded("answer-lost")).at(-1)?.node).toBe("app-2");
    expect(outcome).toBeUndefined();
    cluster.loseAnswers({ share: 0 });
    await expect
      .poll(() => outcome)
      .toMatchObject({ ok: false, message: expect.stringContaining("ECONNRESET") });
  });

  it("feels the cut of each link, and never talks past the lab", async () => {
    await expectCutsToReach(cluster);
    expect(cluster.backend.misbehaviours).toEqual([]);
  });
});
