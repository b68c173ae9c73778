/** The style of the stories of programs. */
import { blackBoxStyle } from "../../../pictures/story/black-box.ts";
import type { StoryStyle } from "../../../pictures/story/style.ts";
import { clientOf } from "../../../trace/clients/clients.ts";
import { programMeaning, programMessageWords, programOutcome } from "./meaning.ts";
import { programPlot } from "./plot.ts";
import { programValues } from "./values.ts";

export const programStyle: StoryStyle = {
  ...blackBoxStyle,
  look: { ...blackBoxStyle.look, bands: "reach" },
  plot: programPlot,
  values: programValues,
  // A run has many partitions. The one that matters has stopped a message at which somebody points.
  sidesAt: (eventLog, { events, asked }) =>
    events.find(({ id, message }) => asked.has(id) && message && eventLog.lost(message))?.at,
  meaning: programMeaning,
  messageWords: programMessageWords,
  clientOf: (request) => clientOf(request).replace(/^c\d+$/, "client $&"),
  outcome: programOutcome,
  answersAnywhere: true,
  // Most log lines come without a mark.
  revision: (eventLog) => eventLog.size,
  about: (_, { way, isSampled }, pace) => [
    ...(way?.value == null ? [] : [`following the value ${way.value}`]),
    isSampled === true ? "only a few requests are drawn" : "repeated messages are left out",
    ...pace,
  ],
  hasBackground: false,
};
