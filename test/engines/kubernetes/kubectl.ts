/**
 * `kubectl` for the commands of the manual. The first argument is the path of the real one, which gets every command
 * but `exec` and `port-forward`. Those need a kubelet, so podman and a relay carry them out.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { relay } from "../relay.ts";

const [kubectl = "", ...words] = process.argv.slice(2);
const [, namespace = "", verb, ...rest] = words;

function handOver(program: string, args: readonly string[]): void {
  process.exitCode = spawnSync(program, args, { stdio: "inherit" }).status ?? 1;
}

const statusOf = (pod: string, field: string) =>
  execFileSync(kubectl, ["-n", namespace, "get", pod, "-o", `jsonpath={.status.${field}}`], {
    encoding: "utf8",
  });

if (verb === "exec") {
  const dashes = rest.indexOf("--");
  const container = statusOf(`pod/${rest[dashes - 1]}`, "containerStatuses[0].containerID").replace(
    "podman://",
    "",
  );
  handOver("podman", ["exec", ...rest.slice(0, dashes - 1), container, ...rest.slice(dashes + 1)]);
} else if (verb === "port-forward") {
  const [localPort, port] = rest[1]!.split(":").map(Number);
  relay(localPort!, statusOf(rest[0]!, "podIP"), port!).on("listening", () =>
    console.log(`Forwarding from 127.0.0.1:${localPort} -> ${port}`),
  );
} else handOver(kubectl, ["--warnings-as-errors", ...words]);
