import { execFile } from "node:child_process";
import { inProcess } from "../../../../command/in-process.ts";
import { cliEntry } from "../../../../entries.ts";
import type { TestNode } from "../../../worker/cluster.ts";

/** Runs `lightcone cluster` as in the node's container, where its variables say which port it has. */
export const clusterCommand = ({ port }: Pick<TestNode, "port">, ...args: string[]) =>
  new Promise<{ code: number; stdout: string; stderr: string }>((resolve) => {
    const env = { ...process.env, LIGHTCONE_PORT: String(port) };
    execFile(process.execPath, [cliEntry, "cluster", ...args], { env }, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
    );
  });

/** The same without a new process. The test stands still meanwhile, so it is not for one with clients in the background. */
export function clusterCommandInProcess({ port }: Pick<TestNode, "port">, ...args: string[]) {
  const { status, stdout, stderr } = inProcess(["cluster", ...args], {
    env: { LIGHTCONE_PORT: String(port) },
  });
  return { code: status, stdout, stderr };
}
