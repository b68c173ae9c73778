/** How the events of real servers are read. */
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { roleSpans } from "./roles.ts";
import { lossOf, systemSentence } from "./sentences.ts";
import { beginsSystemStep, systemNameIn } from "./session.ts";
import { sentName, systemText } from "./words.ts";

export const systemReader: TraceReader = {
  ...plainReader,
  nameIn: systemNameIn,
  seesInside: false,
  reportsItself: false,
  beginsStep: beginsSystemStep,
  // The lab cannot tell what heartbeats carry, so they count too.
  carriesData: () => true,
  sentence: systemSentence,
  words: systemText,
  messageName: sentName,
  lossReason: lossOf,
  roles: (eventLog, node) =>
    roleSpans(eventLog)
      .filter((span) => span.node === node)
      .flatMap(({ role, isLeader, from, to, rival }) => [
        { text: role, isLeader, from, to: rival?.at ?? to },
        ...(rival === null
          ? []
          : [{ text: `still ${role}`, isLeader, isRivalled: true, from: rival.at, to }]),
      ]),
};
