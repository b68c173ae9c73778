/** The part of their declarations that programs and real servers share. */
import type { Hosting, KindViews } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import type { View } from "../base/view.ts";
import { hostingCommands, requestCommandsOf, requestMenu } from "./actions.ts";
import { AgainButton, RequestButtons } from "./buttons.tsx";
import { RequestsView } from "./views.tsx";

export const requestsView: View<never> = {
  id: "requests",
  title: "Request list",
  named: "the list of requests",
  keywords: "program clients answers replies workload",
  needs: ["foreign"],
  usual: { when: "foreign", rank: 2 },
  Content: RequestsView,
};

export function hostedViews(hosting: Hosting) {
  const requests = (node: string) => hosting.requestsOf(labStore.getState().lab, node);
  return {
    hosting,
    commands: hostingCommands,
    faultsOfNode: (node) => requestCommandsOf(node, requests(node)),
    nodeMenu: (node) => requestMenu(node, requests(node)),
    buttons: {
      hasActions: (lab) => hosting.requestsOf(lab).length > 0,
      Actions: RequestButtons,
      Last: AgainButton,
    },
  } satisfies Partial<KindViews>;
}
