/** Another program takes a port after the lab has chosen it, and before the server binds it. */
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { eventually } from "../../../../eventually.ts";
import { driven, puppet, shell, SystemCluster, type SystemFile } from "./cluster.ts";

/** The first time, A waits here for the test. The marks lie beside its folder, so they outlast a wipe. */
const gate = "[ {node} != A ] || { touch ../waits; until [ -e ../go ]; do sleep 0.05; done; }";
const gated = { run: ["sh", "-c", `${gate}; exec "$@"`, "sh", ...puppet().run] };
const files = [{ path: "port", text: "{main.listen.port}" }];

async function startWithThief(system: SystemFile) {
  const cluster = new SystemCluster(system);
  const started = cluster.lab.start(cluster.backend.info.nodes);
  const mark = (name: string) => join(cluster.view("A").folder, "..", name);
  await eventually(() => expect(existsSync(mark("waits"))).toBe(true));
  const taken = cluster.view("A").addresses["main"]!.listen;
  const thief = createServer((socket) => socket.destroy()).listen(Number(taken.split(":")[1]), "127.0.0.1");
  await once(thief.unref(), "listening");
  writeFileSync(mark("go"), "");
  await started.finally(() => thief.close());
  return Object.assign(cluster, { taken });
}

describe.skipIf(process.platform !== "linux").concurrent("a port that is taken at the first start", () => {
  it("is chosen again after the set-up, for the node's files, the proxy and the driver", async () => {
    await using cluster = await startWithThief({ ...driven, files, setup: [shell(gate)] });
    const { listen, advertise } = cluster.view("A").addresses["main"]!;
    expect(cluster.state("A").status).toBe("running");
    expect(listen).not.toBe(cluster.taken);
    expect(`127.0.0.1:${cluster.read("A", "port")}`).toBe(listen);
    await cluster.backend.call("A", { kind: "put", key: "k", value: "1" } as never);
    const answer = await fetch(`http://${advertise}`, { method: "POST", body: "return global.k" });
    expect(await answer.json()).toBe("1");
  });

  it("is chosen again when the server has failed to bind it", async () => {
    await using cluster = await startWithThief({ processes: { server: gated } });
    expect(cluster.view("A").addresses["main"]!.listen).not.toBe(cluster.taken);
    expect(await cluster.do("A", "return 1")).toBe(1);
    expect(cluster.backend.misbehaviours).toEqual([]);
  });

  it("stays when another node has been told it", async () => {
    await using cluster = await startWithThief({
      nodes: ["A", "B"],
      files: [{ path: "first", text: "{first.main.listen}" }],
      processes: { server: gated },
    });
    expect(cluster.state("A").error).toContain(`another program has taken its port "main", ${cluster.taken}`);
  });
});
