/** A lab of real servers in a process of its own, which a test can kill. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";

interface Reported<Result> {
  readonly lab: ChildProcess;
  readonly result: Result;
}

/** Resolves when the code has returned. `cluster` has not been started. */
export async function labThat<Result>(system: unknown, code: string): Promise<Reported<Result>> {
  const program = `import { SystemCluster } from ${JSON.stringify(new URL("cluster.ts", import.meta.url).href)};
    const cluster = new SystemCluster(${JSON.stringify(system)}, { isRun: true });
    const until = async (check) => { while (!check()) await new Promise((resolve) => setTimeout(resolve, 20)); };
    console.log(JSON.stringify(await (async () => { ${code} })()));`;
  const lab = spawn(process.execPath, ["--input-type=module", "-e", program], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [line] = await Promise.race([once(lab.stdout, "data"), once(lab.stdout, "end")]);
  return { lab, result: JSON.parse(String(line)) as Result };
}
