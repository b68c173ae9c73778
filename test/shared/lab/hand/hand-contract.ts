/** What delivery by hand promises, on real and on simulated nodes. */
import { expect, it } from "vitest";
import { detailOf } from "../../../../shared/events/typed.ts";
import { Instructor, type Subject } from "./instructor.ts";

/** `open` gives a lab in slow motion. */
export function handContract(open: () => Subject | Promise<Subject>): void {
  const begin = async (...cluster: Parameters<Instructor["begin"]>) => {
    const by = new Instructor(await open());
    await by.begin(...cluster);
    return { by, lab: by.lab };
  };

  it.each([{}, { kind: "register" }])(
    "lets nothing happen during a talk, also at a restarted node: %j",
    async (cluster) => {
      const { by, lab } = await begin({ ...cluster });
      await lab.call("node.restart", { node: "node-3" });
      await lab.call("load.set", { running: true });
      const write = await by.put(1, "milk");
      const before = await by.waiting();
      const { length } = await by.events();
      await lab.talk();
      expect([write.outcome, await by.waiting()]).toEqual(["waits", before]);
      await by.deliverAll();
      expect(write.outcome).toEqual(["milk"]);
      const events = await by.events();
      const chosenAt = events.find(({ name }) => name === "hand-all")!.at;
      expect(events.find(({ name }) => name === "reply")!.at).toBeGreaterThan(chosenAt - 1_000);
      expect(events.filter(({ name }) => name === "request")).toHaveLength(1);
      const held = events.slice(length);
      expect(held.filter(({ name }) => name === "PING" || name === "member")).toEqual([]);
    },
  );

  it("drops and duplicates, and refuses a message that no longer waits", async () => {
    const { by, lab } = await begin();
    const write = await by.put(1, "milk", { w: 3 });
    await by.choose("duplicate", "copy 1>2");
    const id = await by.choose("drop", "copy 1>3");
    await by.deliver("copy 1>2", "copy 1>2");
    expect(await by.waiting()).toEqual(["ack 2>1", "ack 2>1"]);
    await expect(lab.call("hand.deliver", { id })).rejects.toThrow(`Message ${id} no longer waits`);
    await expect(lab.call("hand.drop", { id: 999 })).rejects.toThrow("There is no message 999");
    await expect(lab.call("merkle.differ", { from: "node-1", to: "node-2" })).rejects.toThrow(
      "switch to real speed",
    );
    await by.deliverAll();
    expect(await by.pass(100)).toMatchObject({ ms: 100, until: "limit" });
    expect(write.outcome).toBe("waits");
    expect(await by.pass()).toMatchObject({ until: "request" });
    expect(write.outcome).toBe("timed_out");
    const events = await by.events();
    const held = events.slice(events.findIndex(({ name }) => name === "hand-mode"));
    expect(held.filter(({ type }) => type === "lost")).toMatchObject([
      { node: "node-1", peer: "node-3", detail: { reason: "hand" } },
    ]);
  });

  it("keeps a message when its ends are killed, and while its link is cut", async () => {
    const { by, lab } = await begin();
    await by.put(1, "milk");
    for (const node of ["node-1", "node-2"]) await lab.call("node.kill", { node });
    await expect(by.deliver("copy 1>2")).rejects.toThrow("node-2 is down");
    await lab.call("node.restart", { node: "node-2" });
    await lab.call("partition.make", { kind: "isolate", node: "node-3" });
    await expect(by.deliver("copy 1>3")).rejects.toThrow("is blocked");
    expect((await by.deliverAll()).waiting).toEqual([]);
    const events = (await by.events()).filter(({ key }) => key === "cart");
    expect(events.filter(({ name }) => name === "stored").map(({ node }) => node)).toEqual([
      "node-1",
      "node-2",
    ]);
    const losses = events
      .filter(({ type }) => type === "lost")
      .map((each) => `${each.node} ${detailOf(each, "lost").reason}`);
    expect(losses.toSorted()).toEqual(["node-1 blocked", "node-2 unreachable"]);
  });

  it("lets a repair wait too", async () => {
    const { by, lab } = await begin();
    await by.put(1, "milk", { w: 1 });
    await lab.call("merkle.compare", { from: "node-1", to: "node-3" });
    while (!(await by.waiting()).includes("anti-entropy 1>3"))
      expect((await by.pass()).until).toBe("message");
    expect((await by.events()).filter(({ name }) => name === "stored")).toHaveLength(1);
  });

  it("can be entered with messages under way, and left while time passes", async () => {
    const { by, lab } = await begin();
    await lab.call("hand.set", { on: false });
    await expect(by.deliverAll()).rejects.toThrow("runs by itself");
    const settings = { latency: { kind: "constant", ms: 60_000 } } as const;
    await lab.call("link.set", { from: "node-1", to: "node-2", settings });
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 1 });
    await lab.call("hand.set", { on: true });
    expect(await by.waiting()).toContain("copy 1>2 milk");
    await by.deliverAll();
    await lab.call("partition.heal", { all: true });
    const passing = lab.send("hand.passTime", { ms: 3_600_000 });
    await lab.until(async () => expect((await lab.state()).byHand!.busy).toBe("passTime"));
    await expect(by.deliverAll()).rejects.toThrow("Time is passing");
    await lab.call("pace.set", { pace: "slow" });
    expect(await passing).toMatchObject({ until: "cancel" });
    expect((await lab.state()).byHand).toBeNull();
    await lab.call("hand.set", { on: true });
    const write = await by.put(2, "eggs", { w: 3 });
    await lab.call("hand.set", { on: false });
    await lab.until(() => expect(write.outcome).toEqual(["eggs"]));
  });
}
