import { expect, it } from "vitest";
import { driven, SystemCluster } from "./cluster.ts";

it("loses an answer between a client and its own node, in a system that includes nothing", async () => {
  await using cluster = await SystemCluster.start(driven);
  const put = (value: string) => cluster.backend.invoke("A", "client", { f: "put", key: "k", value });
  expect(await put("old")).toMatchObject({ ok: true });
  cluster.loseAnswers({ to: "A", times: 1 });
  expect(await put("new")).toMatchObject({ ok: false, definite: false });
  expect(await cluster.backend.invoke("A", "client", { f: "get", key: "k" })).toMatchObject({ value: "new" });
  expect(await cluster.recorded("answer-lost")).toMatchObject([
    { node: "A", detail: { caller: "A", ofClient: true } },
  ]);
});
