/** What Maelstrom's programs add to the window. */
import { outcomeText, requestText } from "../../../shared/kinds/program/trace/words.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import type { Hosting, KindViews } from "../../base/kind-views.ts";
import type { View } from "../../base/view.ts";
import { hostedViews, requestsView } from "../../hosting/hosted-views.ts";
import { OutputSubtitle, OutputView } from "../../hosting/views.tsx";
import { shortName } from "../../timeline/paint/paint-labels.ts";
import { BodyForm } from "./body-form.tsx";
import { useProgramForms } from "./cluster-form.tsx";
import { describeNode, ProgramNode } from "./node.tsx";
import { ProgramOverview } from "./overview.tsx";
import { ProgramStep } from "./step-facts.tsx";

const stderrView: View<never> = {
  id: "stderr",
  title: "Stderr",
  named: "stderr",
  keywords: "program log output print",
  needs: ["program"],
  usual: { when: "program", rank: 3 },
  Subtitle: OutputSubtitle,
  Content: (props) => <OutputView {...props} whileEmpty="What the program writes to stderr appears here" />,
};

const hosting: Hosting = {
  requestsOf: (lab) => lab?.program?.requests ?? [],
  form: { label: "JSON…", title: "Send a message", Content: BodyForm },
  notReady: "has not responded to init",
  requestText,
  // An error has room for its name here: "precondition failed".
  answerText: (reply) => detailOf(reply, "reply").error?.replaceAll("-", " ") ?? outcomeText(reply),
  misbehavioursOf: ({ program }) => program?.misbehaviours,
};

export const programViews: KindViews<never> = {
  ...hostedViews(hosting),
  feature: "program",
  views: [requestsView, stderrView],
  newCluster: {
    entryOf: () => ({ group: "Any language", label: "Your program" }),
    useForms: useProgramForms,
  },
  LiveOverview: ProgramOverview,
  node: { sentence: describeNode, Facts: ProgramNode },
  event: {
    markName: (event, eventLog) =>
      event.type === "local" ? shortName(event, eventLog) : `${event.type} ${event.name}`,
    Facts: ProgramStep,
    hidesClock: true,
  },
  timeline: { invitation: () => "Requests will appear here as bars, with the messages of the nodes." },
};
