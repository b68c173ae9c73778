/** Explains the selection in a sentence, offers what can be done with it, and folds the rest away. */
import { MousePointerClick } from "lucide-react";
import { asNodeId } from "../../shared/ids.ts";
import { useKind } from "../base/kind-views.ts";
import { isImported } from "../base/session/imported.ts";
import { useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { SelectedEvent } from "./selected-event.tsx";
import { useLateSelection } from "../base/use-late-selection.ts";
import { ImportOverview } from "./import-overview.tsx";
import { KeyInspector } from "./key-inspector.tsx";
import { LinkInspector } from "./link-inspector.tsx";
import { NodeInspector } from "./node-inspector.tsx";

export function Inspector() {
  const selection = useLateSelection();
  const isImport = useLab(isImported);
  const { Overview, LiveOverview } = useKind();
  const isLive = useLab(({ mode }) => mode.kind === "live");
  switch (selection?.kind) {
    case "event":
      return <SelectedEvent id={selection.id} />;
    case "node":
      return <NodeInspector node={asNodeId(selection.node)} />;
    case "key":
      return <KeyInspector name={selection.key} />;
    case "link":
      return <LinkInspector from={selection.from} to={selection.to} />;
    case undefined:
      if (isImport) return <ImportOverview />;
      if (Overview) return <Overview />;
      if (LiveOverview && isLive) return <LiveOverview />;
      return (
        <EmptyState icon={MousePointerClick} title="Nothing is selected">
          Click an event on the timeline to see its clock, what caused it and what it could have known. You
          can also select a node, key or link.
        </EmptyState>
      );
    default:
      return selection satisfies never;
  }
}
