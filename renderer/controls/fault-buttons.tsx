/** Kill, Pause, Restart and the buttons that end faults. Each acts at once when it is clear on what, and otherwise offers a choice. */
import { useCallback, useLayoutEffect, useRef } from "react";
import { actionOf, notedTitle, perform } from "../actions/act.ts";
import { type Action, isResume } from "../actions/actions.ts";
import { openForm } from "../actions/disk-commands.ts";
import { selectedNode } from "../actions/fault-commands.ts";
import { choiceMoment, choiceProblem } from "../base/demonstration.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { commonProblem, Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { actionOnEachNode, forEachNode } from "../actions/node-entries.ts";
import { NodeFace } from "../actions/node-face.tsx";
import { refusalOf, useRefusal } from "../base/joined.ts";
import { actionOnEachZone } from "../actions/zone-entries.ts";

function ActOrChoose(props: {
  readonly label: string;
  /** The node that the action is on, if any. */
  readonly node?: string | undefined;
  /** Null opens the menu instead. */
  readonly action: Action | null;
  /** Why it cannot work, whatever is chosen. */
  readonly refusal: string | null;
  readonly entries: () => readonly MenuEntry[];
}) {
  const { label, action } = props;
  // The two forms are different elements, and the keyboard must not lose its place between them.
  const hadFocus = useRef(false);
  const keepFocus = useCallback((button: HTMLButtonElement) => {
    if (hadFocus.current) button.focus();
    return () => void (hadFocus.current = document.activeElement === button);
  }, []);
  if (props.refusal !== null)
    return (
      <Button ref={keepFocus} problem={props.refusal}>
        {label}
      </Button>
    );
  if (action === null)
    return (
      <Menu entries={props.entries}>
        <Button ref={keepFocus}>{label}</Button>
      </Menu>
    );
  return (
    <Tooltip text={notedTitle(action)} keys={action.keys}>
      <Button ref={keepFocus} onClick={() => void perform(action)}>
        <NodeFace label={label} node={props.node} />
      </Button>
    </Tooltip>
  );
}

const labels = { "node.kill": "Kill", "node.pause": "Pause", "node.restart": "Restart" } as const;

const otherRestarts = (): MenuEntry[] => [
  "separator",
  { label: "Without its clock", needs: ["host"], entries: actionOnEachNode("node.restart-without-clock") },
  ...(labStore.getState().isSite
    ? []
    : [
        {
          label: "In a recovery mode",
          needs: ["storage"] as const,
          entries: forEachNode(({ id }) => ({
            problem: refusalOf(labStore.getState().lab, ["node.restart"], id),
            run: () => openForm(id, "restart"),
          })),
        },
      ]),
];

function wholeZones(id: keyof typeof labels): MenuEntry[] {
  const entries = actionOnEachZone(id.replace("node", "zone"));
  return entries.length === 0 ? [] : ["separator", { heading: "Or a whole zone" }, ...entries];
}

/** Draws again when other actions may have become possible. */
function useChangesOfLab(): void {
  useLab((state) => state.lab);
  useLab(choiceMoment);
  useLab(choiceProblem);
}

export function NodeButton({ id }: { readonly id: keyof typeof labels }) {
  const node = useLab((state) => selectedNode(state)?.id ?? null);
  useChangesOfLab();
  const action = node === null ? null : actionOf({ kind: "node", node }, id);
  return (
    <ActOrChoose
      label={action !== null && isResume(action) ? action.label : labels[id]}
      node={node ?? undefined}
      action={action?.problem === null ? action : null}
      refusal={commonProblem(actionOnEachNode(id))}
      entries={() => [
        { heading: `${labels[id]} which node?` },
        ...actionOnEachNode(id),
        ...wholeZones(id),
        ...(id === "node.restart" ? otherRestarts() : []),
      ]}
    />
  );
}

const network = { kind: "network" } as const;

export function HealButton() {
  useChangesOfLab();
  const noFaults = useRefusal("partition.make");
  const heal = actionOf(network, "fault.heal");
  return (
    <ActOrChoose
      label="Heal network"
      action={heal}
      refusal={heal.problem === null ? null : noFaults}
      entries={() => []}
    />
  );
}

/** It disappears with the last fault. `onFocusLost` must then give the keyboard another place, and must not change. */
export function EndFaultsButton({ onFocusLost }: { readonly onFocusLost: () => void }) {
  useChangesOfLab();
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    const hasFocus = () => document.activeElement === button.current;
    return () => void (hasFocus() && onFocusLost());
  }, [onFocusLost]);
  const end = actionOf(network, "faults.end");
  return (
    <Tooltip text="Ends link, disk, clock and process faults. The load and the capacity stay.">
      <Button ref={button} aria-label={end.label} problem={end.refusal} onClick={() => void perform(end)}>
        <span>
          End all<span> faults</span>
        </span>
      </Button>
    </Tooltip>
  );
}
