import { useLayoutEffect, useState } from "react";
import { useStorageRequest } from "../actions/disk-commands.ts";
import { labStore, select, useLab } from "../base/store.ts";
import { pointedNodes } from "./subject.ts";

/**
 * The node whose storage is shown. It changes when the user chooses something that another node has stored, but not
 * with each new request.
 */
export function useChosenNode(nodes: readonly string[]): readonly [string | null, (node: string) => void] {
  const [selection, subject] = [useLab((state) => state.selection), useLab((state) => state.subject)];
  const pointed = () => pointedNodes(labStore.getState()).filter((node) => nodes.includes(node));
  const [kept, setKept] = useState(() => ({ selection, subject, node: pointed()[0] }));
  const node = nodes.find((each) => each === kept.node) ?? nodes[0];
  if (kept.selection !== selection || kept.subject !== subject) {
    const wanted = selection === null && subject === null ? [] : pointed();
    setKept({ selection, subject, node: wanted.find((each) => each === node) ?? wanted[0] ?? node });
  }
  const requested = useStorageRequest((request) => request.node);
  if (requested !== null && requested !== kept.node) setKept({ selection, subject, node: requested });
  useLayoutEffect(() => {
    if (requested !== null) useStorageRequest.setState({ node: null });
  }, [requested]);
  const choose = (next: string) => {
    setKept({ selection, subject, node: next });
    // A selected write stays, so that its record can be seen on each node.
    if (selection?.kind === "node") select({ kind: "node", node: next });
  };
  return [node ?? null, choose];
}
