/** What real servers add to the window. */
import { MessagesSquare } from "lucide-react";
import type { CommandParams, LabState } from "../../../shared/contract/contract.ts";
import { usualOperations } from "../../../shared/kinds/system/live-operations.ts";
import { outcomeText, requestText } from "../../../shared/kinds/system/trace/words.ts";
import { servedAt } from "../../../shared/kinds/system/traits.ts";
import { isSystemFile } from "../../../shared/text/code-file.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import { startAgreed } from "../../base/allow-code.ts";
import { confirm } from "../../base/ask.ts";
import type { Hosting, KindViews } from "../../base/kind-views.ts";
import { EmptyState } from "../../base/ui/empty-state.tsx";
import type { View } from "../../base/view.ts";
import { hostedViews, requestsView } from "../../hosting/hosted-views.ts";
import { OutputSubtitle, OutputView } from "../../hosting/views.tsx";
import { shortName } from "../../timeline/paint/paint-labels.ts";
import { NodeAddresses } from "./addresses.tsx";
import { systemEntryOf, systemFileKind, useSystemForms } from "./cluster-form.tsx";
import { SystemFacts } from "./facts.tsx";
import { describeAlarm, heldAt, rolesAt } from "./map.ts";
import { OperationForm } from "./operation-form.tsx";
import { SystemOverview } from "./overview.tsx";
import { roleSentence } from "./situation.ts";

const outputView: View<never> = {
  id: "output",
  title: "Output",
  named: "the output of the servers",
  keywords: "system log stdout stderr print",
  needs: ["system"],
  usual: { when: "system", rank: 3 },
  Subtitle: OutputSubtitle,
  Content: (props) => <OutputView {...props} whileEmpty="What the servers print appears here" />,
};

const beforeLoss = {
  title: "Start all servers again?",
  text: "They begin with empty data directories, so their data is deleted. The recording is kept.",
  confirm: "Start again",
};

async function startAgain(
  { cluster, nodes, system }: LabState,
  params: CommandParams<"cluster.new">,
): Promise<boolean> {
  if (nodes.some(({ status }) => status !== "failed") && !(await confirm(beforeLoss))) return false;
  const located = { ...params, ...(system?.clientsAt != null && { clientsAt: system.clientsAt }) };
  return startAgreed("cluster.new", located, { kind: cluster.kind!, settings: cluster.settings });
}

const hosting: Hosting = {
  requestsOf: (lab, node) => (lab?.cluster.system ? servedAt(lab.cluster.system, node).operations : []),
  // A driver may have many operations.
  usualOf(all) {
    const usual = usualOperations(all);
    return usual.length > 0 ? usual : all.slice(0, 2);
  },
  form: { label: "Request…", title: "Send a request", Content: OperationForm },
  notReady: "is not ready",
  requestText,
  answerText(reply) {
    const error = detailOf(reply, "reply").error ?? "timeout";
    const outcome = outcomeText(reply);
    return error === "timeout" || outcome.startsWith(error) ? outcome : `${outcome}: ${error}`;
  },
  withoutRequests: (
    <EmptyState icon={MessagesSquare} title="Use your own client">
      The inspector has the addresses. With a driver in the system file, the lab sends requests itself.
    </EmptyState>
  ),
  misbehavioursOf: ({ system }) => system?.misbehaviours,
  again: { title: "Start all servers again", start: startAgain },
};

export const systemViews: KindViews<never> = {
  ...hostedViews(hosting),
  feature: "system",
  views: [requestsView, outputView],
  // The lab does not know what a real server holds.
  factsOf: () => ({ keys: false }),
  newCluster: {
    entryOf: systemEntryOf,
    ownFile: systemFileKind,
    isOwnFile: isSystemFile,
    useForms: useSystemForms,
  },
  wiping: "Its data directory is emptied, and its next start runs the set-up again",
  ending: {
    forNew: "These servers end, and their data is deleted. Their recording stays under Recordings.",
    forResumed: "The servers that run now end, and their data is deleted. Their recording is kept.",
  },
  LiveOverview: SystemOverview,
  node: {
    sentence: (node, { nodes, at }, eventLog) =>
      nodes.get(node)?.status === "running" ? roleSentence(eventLog, node, at) : null,
    Facts: NodeAddresses,
  },
  event: {
    markName: (event, eventLog) =>
      `${shortName(event, eventLog)}${event.type === "local" ? "" : event.type === "send" ? " sent" : " delivered"}`,
    Facts: SystemFacts,
  },
  map: { marksAt: rolesAt, alarmOf: describeAlarm },
  timeline: {
    hasHeartbeats: true,
    invitation: () => "Roles, operations and messages will appear here. Heartbeats are folded.",
  },
  streams: { heldAt, hasDatagrams: ({ cluster }) => cluster.system?.hasUdp === true },
};
