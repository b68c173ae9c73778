/** The button Partition, and its form: any nodes against the rest, or one of the named kinds. */
import { ChevronRight } from "lucide-react";
import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { nodesLabel } from "../../shared/trace/fault-labels.ts";
import { act, actionOf, needsOf, perform } from "../actions/act.ts";
import { selectedNode } from "../actions/fault-commands.ts";
import { useNodeColours } from "../base/colours.ts";
import { isSupported, useFeature } from "../base/features.ts";
import { useSubject } from "../base/subject.ts";
import { shortName } from "../base/nodes.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Form } from "../base/ui/form.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Picker } from "../base/ui/picker.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { useOwners } from "../base/use-owners.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import styles from "./lab-bar.module.css";
import { forEachNode } from "../actions/node-entries.ts";
import { useRefusal } from "../base/joined.ts";
import { sideBetween, usualSide } from "./sides.ts";

export function PartitionButton() {
  const [isOpen, setOpen] = useState(false);
  const refusal = useRefusal("partition.make");
  if (refusal !== null) return <Button problem={refusal}>Partition</Button>;
  return (
    <Popover label="Partition" button={<Button>Partition</Button>} isOpen={isOpen} onOpenChange={setOpen}>
      <PartitionForm close={() => setOpen(false)} />
    </Popover>
  );
}

function cutOff(side: readonly string[], nodes: readonly string[]): Promise<void> {
  if (side.length === 1)
    return act([{ command: "partition.make", params: { kind: "isolate", node: side[0]! } }]);
  const groups = [nodes.filter((node) => !side.includes(node)), [...side]];
  return act([{ command: "partition.make", params: { kind: "custom", groups } }]);
}

const replacing =
  "This replaces the partition that is in force. To add to it, isolate a node (X), or drag across links.";

function PartitionForm({ close }: { readonly close: () => void }) {
  const nodes = useLab(useShallow(({ lab }) => lab?.nodes.map(({ id }) => id) ?? []));
  const isCut = useLab(({ lab }) => lab?.partition != null);
  const colourOf = useNodeColours();
  const [picked, setPicked] = useState(() => {
    const selected = selectedNode(labStore.getState());
    return selected === null ? usualSide(nodes) : [selected.id];
  });
  const add = actionOf({ kind: "network" }, "node.add");
  if (nodes.length < 2)
    return (
      <div className={styles["partition"]}>
        <p>A partition needs two nodes or more.</p>
        {isSupported({ needs: needsOf(add) }) && (
          <Button variant="primary" problem={add.refusal} onClick={() => void perform(add)}>
            Add a node
          </Button>
        )}
      </div>
    );
  const side = nodes.filter((node) => picked.includes(node));
  const problem =
    side.length === 0
      ? "Choose at least one node."
      : side.length === nodes.length
        ? "Leave at least one node on this side."
        : null;
  return (
    <Form
      className={styles["partition"]}
      onSubmit={() => {
        if (problem !== null) return;
        close();
        void cutOff(side, nodes);
      }}
    >
      <Picker
        label="Put on the other side"
        type="checkbox"
        hint={problem ?? (isCut ? replacing : undefined)}
        options={nodes.map((node) => ({
          value: node,
          face: shortName(node),
          label: node,
          colour: colourOf(node).strong,
          isChosen: side.includes(node),
        }))}
        onPick={(node) =>
          setPicked(side.includes(node) ? side.filter((other) => other !== node) : [...side, node])
        }
      />
      <Button type="submit" variant="primary" data-focus disabled={problem !== null}>
        {problem === null ? `Cut off ${nodesLabel(side)}` : "Cut off"}
      </Button>
      <OtherKinds nodes={nodes} close={close} />
    </Form>
  );
}

const ofOneNode = {
  "partition.bridge": "Leave one node as the only bridge",
  "partition.one-way": "Let nothing out of one node",
};

function OtherKinds({ nodes, close }: { readonly nodes: readonly string[]; readonly close: () => void }) {
  const key = useSubject().key;
  const side = sideBetween(nodes, useOwners(useSteadyModel(500), key));
  const hasRing = useFeature("ring");
  const closing = (cut: () => Promise<void>) => () => {
    close();
    void cut();
  };
  const ofNetwork = ["partition.halves", "partition.majorities-ring"].map((id) =>
    actionOf({ kind: "network" }, id),
  );
  return (
    <div className={styles["kinds"]}>
      {side !== null && hasRing && (
        <Button variant="quiet" onClick={closing(() => cutOff(side, nodes))}>
          <span>Cut between the owners of {key}</span>
        </Button>
      )}
      {ofNetwork.map((action) => (
        <Button key={action.id} variant="quiet" onClick={closing(() => perform(action))}>
          <span>{action.label}</span>
        </Button>
      ))}
      {Object.entries(ofOneNode).map(([id, label]) => (
        <Menu
          key={id}
          entries={() =>
            forEachNode(({ id: node }) => ({
              run: closing(() => perform(actionOf({ kind: "node", node }, id))),
            }))
          }
        >
          <Button variant="quiet">
            <span>{label}</span>
            <ChevronRight className={styles["chevron"]} aria-hidden />
          </Button>
        </Menu>
      ))}
    </div>
  );
}
