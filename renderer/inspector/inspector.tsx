/** Explains the selection in a sentence, offers what can be done with it, and folds the rest away. */
import { MousePointerClick } from "lucide-react";
import { asNodeId } from "../../shared/ids.ts";
import { isImported } from "../base/session/imported.ts";
import { useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { SelectedEvent } from "./selected-event.tsx";
import { useLateSelection } from "../base/use-late-selection.ts";
import { useFeature } from "../base/features.ts";
import { AlgorithmOverview } from "../kinds/algorithm/states/overview.tsx";
import { ProgramOverview } from "../kinds/program/overview.tsx";
import { SystemOverview } from "../kinds/system/overview.tsx";
import { ImportOverview } from "./import-overview.tsx";
import { KeyInspector } from "./key-inspector.tsx";
import { LinkInspector } from "./link-inspector.tsx";
import { NodeInspector } from "./node-inspector.tsx";
import { useProof } from "../base/shown-proof.ts";
import { ProofOverview } from "../hosting/proof-parts.tsx";

export function Inspector() {
  const selection = useLateSelection();
  const isImport = useLab(isImported);
  const isAlgorithm = useFeature("algorithm");
  const { proved } = useProof();
  const isLiveProgram = useLab(({ mode, lab }) => mode.kind === "live" && lab?.program !== undefined);
  const isLiveSystem = useLab(({ mode, lab }) => mode.kind === "live" && lab?.system !== undefined);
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
      if (proved !== null) return <ProofOverview {...proved} />;
      if (isImport) return <ImportOverview />;
      if (isAlgorithm) return <AlgorithmOverview />;
      if (isLiveProgram) return <ProgramOverview />;
      if (isLiveSystem) return <SystemOverview />;
      return (
        <EmptyState icon={MousePointerClick} title="Nothing is selected">
          Click an event on the timeline to see its clock, what caused it and what it could have known. Nodes,
          keys and links explain themselves here too.
        </EmptyState>
      );
    default:
      return selection satisfies never;
  }
}
