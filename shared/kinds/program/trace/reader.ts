/** How the events of programs are read. */
import { escapeLine } from "../../../text/escape.ts";
import { text } from "../../../events/detail.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { isProof } from "../../../trace/proof.ts";
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { programSentence } from "./sentences.ts";
import { beginsProgramStep } from "./session.ts";
import { programText } from "./words.ts";
import { detailOf } from "../../../events/typed.ts";
import { describeUnusual, withDurations } from "../../../trace/unusual-settings.ts";
import { programSettingsSchema } from "../settings.ts";

/** A body is printed as it was sent, and a proof as its sentences. */
function programDetail(event: RecordedEvent): string {
  const { body, ...others } = event.detail ?? {};
  if (isProof(event)) return escapeLine(detailOf(event, "workload-failed").text ?? "");
  if (typeof body !== "string") return plainReader.detailText(event);
  return `${Object.keys(others).length === 0 ? "" : `${JSON.stringify(others)} `}${escapeLine(body)}`;
}

const usual = withDurations(programSettingsSchema.omit({ command: true, workload: true }).parse({}));

export const programReader: TraceReader = {
  ...plainReader,
  reportsItself: false,
  beginsStep: beginsProgramStep,
  sentence: programSentence,
  words: programText,
  detailText: programDetail,
  unusualSettings({ settings = {} }) {
    const { command: _command, workload: _workload, ...others } = settings;
    return { headline: [], others: describeUnusual(withDurations(others), usual) };
  },
  describeSettings(model) {
    const workload = text(model.cluster?.settings["workload"]);
    return workload === null ? plainReader.describeSettings(model) : [workload];
  },
};
