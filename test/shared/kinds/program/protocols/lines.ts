/** A workload's clients on lines whose node is a function, and whose time passes only by waiting. */
import { asNodeId } from "../../../../../shared/ids.ts";
import { programNodes, programSettingsSchema } from "../../../../../shared/kinds/program/settings.ts";
import type { Body, WorkloadContext } from "../../../../../shared/kinds/program/types.ts";
import { protocols } from "../../../../../shared/kinds/program/protocols/all.ts";
import type { WorkloadName } from "../../../../../shared/workloads/all.ts";

export const contextOf = (workload: WorkloadName, settings: object = {}, nodes = 2): WorkloadContext => ({
  settings: programSettingsSchema.parse({ command: ["node"], workload, ...settings }),
  nodes: programNodes(nodes).map(asNodeId),
});

/** `answer` returns null for no reply. */
export function clientsOf(name: WorkloadName, answer: (body: Body) => Body | null, settings: object = {}) {
  const sent: Body[] = [];
  const complaints: string[] = [];
  let now = 0;
  const open = protocols[name].clients(contextOf(name, settings));
  const client = () =>
    open({
      node: asNodeId("n0"),
      now: () => now,
      wait: async (ms) => void (now += ms),
      complain: (_, sentence) => complaints.push(sentence),
      async ask(body, timeoutMs) {
        sent.push(body);
        const reply = answer(body);
        if (reply === null) now += timeoutMs;
        return { body: reply && { ...reply, in_reply_to: sent.length } };
      },
    });
  return { client, sent, complaints, now: () => now };
}
