/** How the events of programs are read. */
import { text } from "../../../trace/detail.ts";
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { programSentence } from "./sentences.ts";
import { beginsProgramStep } from "./session.ts";
import { programText } from "./words.ts";

export const programReader: TraceReader = {
  ...plainReader,
  reportsItself: false,
  beginsStep: beginsProgramStep,
  sentence: programSentence,
  words: programText,
  describeSettings(model) {
    const workload = text(model.cluster?.settings["workload"]);
    return workload === null ? plainReader.describeSettings(model) : [workload];
  },
};
