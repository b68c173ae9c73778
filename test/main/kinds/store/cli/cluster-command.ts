import { execFile } from "node:child_process";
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
