/** The network behind the lab's own link table, and what it puts into the recording. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { asNodeId } from "../../../../../../shared/ids.ts";
import { faultEffectsOf } from "../../../../../../shared/kinds/system/scenario/fault-figures.ts";
import { faultsIn } from "../../../../../../shared/trace/faults/cases.ts";
import { eventually } from "../../../../../eventually.ts";
import { SystemCluster } from "../cluster.ts";

const request = (code: string) =>
  `POST / HTTP/1.1\r\nHost: b\r\nContent-Length: ${code.length}\r\n\r\n${code}`;

test("the recording has what a cut and a pause have held, also of a sender that was killed", async () => {
  await using cluster = await SystemCluster.start({ nodes: ["A", "B"] });
  const { network, faults } = cluster.lab;
  const port = cluster.view("B").addresses["main"]!.advertise!.split(":")[1];
  const dial = () =>
    cluster.do("A", `global.socket = require("net").connect(${port}, "127.0.0.1").on("error", () => {})`);
  const write = (text: string) => cluster.do("A", `socket.write(${JSON.stringify(text)})`);
  const lastDetail = async (name: string) => (await cluster.recorded(name)).at(-1)?.detail;
  const effectOf = async (fault: string) => {
    await cluster.lab.recordAll();
    return faultEffectsOf(faultsIn({ events: cluster.events, calls: [] }), Infinity).find((effect) =>
      effect.fault.startsWith(fault),
    );
  };

  await dial();
  await faults.pause("B");
  await write("POST");
  await eventually(async () => expect((await effectOf("pause"))?.heldBytes).toBe(4));
  await faults.resume("B");

  const reset = (to: string) =>
    network.breakConnections({ name: "reset", value: { from: asNodeId("A"), to: asNodeId(to) } });
  expect(reset("B")).toEqual({ connections: 1 });
  expect(await lastDetail("reset")).toEqual({ from: "A", to: "B", connections: 1 });
  expect(() => reset("Z")).toThrow(/Z/u);
  expect(() => reset("A")).toThrow(/link/u);

  network.makePartition({ kind: "isolate", node: "A" });
  const lastWords = request("global.hasHeard = true");
  await dial();
  await write(lastWords);
  await eventually(async () => expect((await effectOf("partition"))?.heldBytes).toBe(lastWords.length));
  await faults.kill("A");
  network.heal(false);
  expect((await effectOf("partition"))?.heldBytes).toBe(lastWords.length);
  await eventually(async () => expect(await cluster.do("B", "return global.hasHeard")).toBe(true));
});

test("bytes of a sender that has closed at once are recorded on the lane of their receiver, and counted", async () => {
  await using cluster = await SystemCluster.start({ nodes: ["A"] });
  const port = cluster.view("A").addresses["main"]!.advertise!.split(":")[1];
  // The lab's thread is blocked until the sender has gone.
  spawnSync("bash", ["-c", `for each in 1 2; do printf note > /dev/tcp/127.0.0.1/${port}; done`]);
  await eventually(() => expect(cluster.misbehaviour("unknown-sender")?.count).toBe(2));
  const each = { node: "A", detail: { port: "main", bytes: 4 } };
  expect(await cluster.recorded("unknown-sender")).toMatchObject([each, each]);
});
