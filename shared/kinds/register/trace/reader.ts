/** How the events of the register are read. */
import { firstOfLab } from "../../../trace/cluster.ts";
import { plainDiagramRules } from "../../../trace/diagram/rules.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { type Need, type OpenRequest, plainReader, type TraceReader } from "../../../trace/reader.ts";
import { detailOf } from "../../../events/typed.ts";
import { describeUnusual, withDurations } from "../../../trace/unusual-settings.ts";
import { register } from "../register.ts";
import { registerDecisionsIn } from "./decisions.ts";
import { carriedByRegister, tagOfVersion } from "./tags.ts";

function needOf(eventLog: EventLog, { began, events }: OpenRequest): Need {
  const isWriting = events.some(({ name }) => name === "WRITE");
  const [question, answer] = isWriting ? ["WRITE", "WRITE_ACK"] : ["READ", "READ_REPLY"];
  const answered = new Set(
    events.filter(({ name, type }) => name === answer && type === "receive").map(({ peer }) => peer),
  );
  const { nodes = eventLog.lanes } = detailOf(firstOfLab(eventLog), "cluster");
  const [have, needed] = [answered.size + 1, Math.floor(nodes.length / 2) + 1];
  const [round, noun] = isWriting ? [2, "acks"] : [1, "responses"];
  const task = isWriting
    ? began.op === "get"
      ? "writes back the value that it read"
      : "writes"
    : "asks for the newest version";
  return {
    label: `waits, ${have} of ${needed} ${noun} in round ${round}`,
    sentence: `In round ${round}, ${began.node} ${task}. It has ${have} of the ${needed} ${noun} that make a majority.`,
    helpful: events.filter(
      ({ name, node, peer }) =>
        (name === question || name === answer) && !answered.has(node) && !answered.has(peer),
    ),
  };
}

export const registerReader: TraceReader = {
  ...plainReader,
  diagramRules: plainDiagramRules,
  needOf,
  decisionsIn: (_eventLog, step) => registerDecisionsIn(step),
  carriedBy: (_eventLog, send) => carriedByRegister(send),
  numbersOf: (_eventLog, { dot }) => tagOfVersion(dot),
  unusualSettings: (setup) => ({
    ...plainReader.unusualSettings(setup),
    others: describeUnusual(
      withDurations({ requestTimeout: setup.settings?.["requestTimeout"] }),
      withDurations(register.settings.parse({})),
    ),
  }),
};
