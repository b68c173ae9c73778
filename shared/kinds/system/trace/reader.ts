/** How the events of real servers are read. */
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { roleSpans } from "./roles.ts";
import { lossOf, systemSentence } from "./sentences.ts";
import { beginsSystemStep, systemNameIn } from "./session.ts";
import { sentName, systemText } from "./words.ts";
import { isRecord } from "../../../events/detail.ts";

/** The defaults are those that the session has recorded of the system file. Its passwords are recorded as stars. */
const unusualSettings: TraceReader["unusualSettings"] = ({ settings = {}, system }) => {
  const declared = isRecord(system?.["settings"]) ? system["settings"] : {};
  const changed = Object.fromEntries(
    Object.entries(settings).filter(
      ([name, value]) => isRecord(declared[name]) && declared[name]["default"] !== value,
    ),
  );
  const { headline } = plainReader.unusualSettings({ settings: changed });
  const others = Object.entries(changed).filter(([, value]) => value !== false);
  // The system's author has chosen these names, so a name and its value need not read as a phrase.
  return { headline, others: others.map(([name, value]) => `setting ${name} = ${JSON.stringify(value)}`) };
};

export const systemReader: TraceReader = {
  ...plainReader,
  nameIn: systemNameIn,
  unusualSettings,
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
