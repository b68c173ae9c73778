/** A real lab on a disk that fills, and on one that is full. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { DataDir } from "../../../main/lab/data-dir.ts";
import { type Lab, openLab } from "../../../main/lab/lab.ts";
import { announce, announcedLab } from "../../../main/web/running.ts";
import { isLab } from "../../../shared/events/typed.ts";
import { actOf } from "../../../shared/trace/outline/acts.ts";
import { inProcess } from "../../command/in-process.ts";
import { workerEntry } from "../../entries.ts";
import { connectable } from "./in-process.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { fill, smallDisk } from "./small-disk.ts";

const noMount = "this user may not mount a small disk";

function noticesOf(lab: Pick<Lab, "on">): string[] {
  const notices: string[] = [];
  lab.on("notice", ({ text }) => notices.push(text));
  return notices;
}

it("stops the load and then the recording before the disk is full, and says why", async ({ skip }) => {
  const disk = smallDisk(120);
  if (disk === null) return skip(noMount);
  const lab = await RunningLab.start({ dataDir: join(disk, "lab"), nodes: 1, opsPerSecond: 5 });
  onTestFinished(() => lab.close());
  const notices = noticesOf(lab.lab);
  fill(disk, 25e6);
  await eventually(async () => expect((await lab.state()).load.running).toBe(false));
  const reason = /has only 2\d MB free, and the lab keeps 31 MB for the nodes\. Free some space/;
  expect(notices).toEqual([expect.stringMatching(/^The lab has stopped the load\. /)]);
  expect(notices[0]).toMatch(reason);
  const stop = lab.pushed.findLast((event) => isLab(event, "load"))!;
  expect(actOf(stop)?.title).toMatch(/^The lab stopped the load, because its disk had only 2\d MB free/);
  await expect(lab.call("load.set", { running: true })).rejects.toThrow(reason);

  const free = fill(disk, 6e6);
  await eventually(async () => expect((await lab.state()).session.recording).toBe(false));
  expect(notices[1]).toMatch(/^Nothing is being recorded.* has only [\d.]+ MB free/);
  await lab.call("data.put", { node: "node-1", key: "served", value: "still" });

  free();
  await eventually(() => expect(notices[2]).toBe("Recording has resumed, and nothing is missing."));
  await eventually(() => expect(lab.pushed.some(({ key }) => key === "served")).toBe(true));
  await lab.call("load.set", { running: true });
  expect(notices).toHaveLength(3);
});

/** The data directory of a lab that was ended on a full disk, which is still full. */
async function afterFullDisk(disk: string): Promise<string> {
  const { lab, dataDir } = await RunningLab.start({ dataDir: join(disk, "lab"), nodes: 1 });
  fill(disk);
  await lab.close();
  fill(disk);
  return dataDir;
}

it("starts without a cluster on a full disk, excludes a second lab, and deletes", async ({ skip }) => {
  const disk = smallDisk(40);
  if (disk === null) return skip(noMount);
  const dataDir = await afterFullDisk(disk);
  const lab = openLab({ dataDir, nodes: 1, workerEntry, version: "0.0.0" });
  onTestFinished(() => lab.close());
  const [notices, connection] = [noticesOf(lab), connectable(lab).connect()];
  await lab.begin();
  expect(notices).toEqual([expect.stringMatching(/^No cluster was started.* 0 B/)]);
  // A window that opens later has missed the notice.
  expect((await connection.call("lab.state", {})).session.note).toMatch(/has only 0 B free/);
  expect(() => new DataDir(dataDir)).toThrow("Another lab is running");
  onTestFinished(announce(dataDir, "http://127.0.0.1:1/"));
  expect(existsSync(join(dataDir, "running.json"))).toBe(false);

  const { sessions } = await connection.call("session.list", {});
  await connection.call("session.delete", { session: sessions[0]!.id });
  expect(readdirSync(join(dataDir, "sessions"))).toEqual([]);
  await eventually(() => expect(announcedLab(dataDir)).toBe("http://127.0.0.1:1/"));
});

it("is tidied on a full disk, also when the newest cluster has filled it", async ({ skip }) => {
  const disk = smallDisk(40);
  if (disk === null) return skip(noMount);
  const dataDir = await afterFullDisk(disk);
  const tidy = (...flags: string[]) =>
    inProcess(["tidy", "--data-dir", dataDir, "--recordings", "--force", ...flags]);
  expect(tidy().stdout).toContain("The newest cluster and its recordings are kept, unless you add --newest.");
  expect(tidy("--newest")).toMatchObject({ status: 0, stderr: "" });
  for (const folder of ["sessions", "nodes"]) expect(readdirSync(join(dataDir, folder))).toEqual([]);
});
