/** Node processes that a process has started, as Linux lists them. */
import { readdirSync, readFileSync } from "node:fs";

/** The children of `parent`; none on other systems than Linux. */
export function childrenOf(parent: number): { readonly command: string; readonly pid: number }[] {
  if (process.platform !== "linux") return [];
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        const stat = readFileSync(`/proc/${name}/stat`, "utf8");
        const ppid = Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]);
        return ppid === parent
          ? [{ command: readFileSync(`/proc/${name}/cmdline`, "utf8"), pid: Number(name) }]
          : [];
      } catch {
        return [];
      }
    });
}

/** Living nodes among the children of `parent`. */
export const workersOf = (parent: number): { readonly node: string; readonly pid: number }[] =>
  childrenOf(parent).flatMap(({ command, pid }) => {
    const node = /--node-id=([^\0]+)/.exec(command)?.[1];
    return node === undefined ? [] : [{ node, pid }];
  });
