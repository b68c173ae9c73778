/** The time by which the core of this process waits. Only the lab that has started the process can stop it. */
import { NodeTime, type TimeSetting } from "../../shared/node/node-time.ts";
import { parseJson } from "../../shared/text/json.ts";
import { hostTime, nodeTimeVariable } from "../time.ts";

export const nodeTime = new NodeTime(hostTime);

/** Takes the setting that the lab had when it started the process. */
export function inheritNodeTime(): void {
  const setting = parseJson(process.env[nodeTimeVariable] ?? "");
  if (setting !== undefined) nodeTime.set(setting as TimeSetting);
}
