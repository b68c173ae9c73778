/** `lightcone tidy`, as the built command, on what real labs have left. */
import { execFile } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { announce } from "../../../../main/web/running.ts";
import { startWebHost } from "../../../../main/web/host.ts";
import { RunningLab } from "../../lab/running-lab.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { inProcess, startedAnew } from "../../../command/in-process.ts";

const start = join(import.meta.dirname, "..", "..", "..", "..", "main", "start.mjs");

const tidy = (dataDir: string, ...flags: string[]) => inProcess(["tidy", "--data-dir", dataDir, ...flags]);

async function threeClusters(): Promise<{ lab: RunningLab; names: string[] }> {
  const lab = await RunningLab.start({ nodes: 1 });
  const names = [(await lab.state()).cluster.name];
  for (let more = 0; more < 2; more++) {
    await lab.call("cluster.new", { nodes: 1, preset: "lab" });
    names.push((await lab.state()).cluster.name);
  }
  return { lab, names };
}

describe("lightcone tidy", () => {
  it("shows what would go, deletes it only when told to, and keeps the newest cluster and what is not a lab's", async () => {
    const { lab, names } = await threeClusters();
    await lab.lab.close();
    const nodes = join(lab.dataDir, "nodes");
    writeFileSync(join(nodes, "thesis.txt"), "thesis");
    writeFileSync(join(nodes, names[0]!, "notes.txt"), "notes");
    const listed = tidy(lab.dataDir);
    expect(listed.status).toBe(0);
    expect(listed.stdout).toMatch(/holds 3 clusters \([\d.]+ [kM]B\) and 3 recordings/);
    for (const name of names.slice(0, 2)) expect(listed.stdout).toContain(`data of ${name}, 1 node`);
    expect(listed.stdout).not.toContain(names[2]);
    expect(listed.stdout).toContain("Nothing was deleted.");
    expect(listed.stderr).toBe("There is no terminal to ask for confirmation: add --force to delete it.\n");
    expect(readdirSync(nodes).toSorted()).toEqual([...names, "thesis.txt"].toSorted());
    expect(tidy(lab.dataDir, "--older-than", "1h", "--force").stdout).toContain(
      "There is nothing to delete.",
    );
    expect(tidy(lab.dataDir, "--force", "--dry-run").stdout).toContain("Nothing was deleted.");

    expect(tidy(lab.dataDir, "--force").stdout).toMatch(/Deleted: [\d.]+ [kM]B\./);
    expect(new Set(readdirSync(nodes))).toEqual(new Set([names[0], names[2], "thesis.txt"]));
    expect(readdirSync(join(nodes, names[0]!))).toEqual(["notes.txt"]);
    expect(readdirSync(join(lab.dataDir, "sessions"))).toHaveLength(3);
    const plan = JSON.parse(tidy(lab.dataDir, "--recordings", "--json", "--force").stdout) as unknown;
    expect(plan).toMatchObject({ clusters: [], sessions: [{}, {}], deleted: true });
    expect(readdirSync(join(lab.dataDir, "sessions"))).toHaveLength(1);
    await lab.close();
  });

  it("leaves it to the lab that runs, and keeps its cluster", async () => {
    const { lab, names } = await threeClusters();
    const refused = startedAnew(["tidy", "--data-dir", lab.dataDir, "--force"]);
    expect([refused.status, refused.stderr]).toEqual([1, expect.stringMatching(/lab is running on/)]);
    const host = await startWebHost({
      lab: lab.lab,
      port: 0,
      rendererDir: join(start, "..", "..", "dist", "renderer"),
    });
    const withdraw = announce(lab.dataDir, host.url);
    // The lab is in this process, which must be free to answer.
    const args = [start, "tidy", "--data-dir", lab.dataDir, "--force"];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    expect(stdout).toMatch(/Deleted/);
    expect(readdirSync(join(lab.dataDir, "nodes"))).toEqual([names[2]]);
    expect((await lab.node("node-1")).status).toBe("running");
    withdraw();
    await host.close();
    await lab.close();
  });

  it("says so where there is nothing", () => {
    const { status, stderr } = tidy(temporaryDir());
    expect([status, stderr]).toEqual([1, expect.stringMatching(/There is nothing to tidy up in/)]);
  });
});
