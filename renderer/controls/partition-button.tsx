/** The button Partition, and its form: two or three sides of any nodes, or one of the named kinds. */
import { ChevronRight } from "lucide-react";
import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { nodesLabel } from "../../shared/trace/faults/labels.ts";
import { act, actionOf, needsOf, perform } from "../actions/act.ts";
import { zonesOfLab } from "../actions/actions.ts";
import { selectedNode } from "../actions/fault-commands.ts";
import { forEachNode } from "../actions/node-entries.ts";
import { useNodeColours } from "../base/colours.ts";
import { isSupported, useFeature } from "../base/features.ts";
import { useRefusal } from "../base/joined.ts";
import { shortName } from "../base/nodes.ts";
import { labStore, useLab } from "../base/store.ts";
import { useSubject } from "../base/subject.ts";
import { Button } from "../base/ui/button.tsx";
import { Form } from "../base/ui/form.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Picker } from "../base/ui/picker.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { useOwners } from "../base/use-owners.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import styles from "./lab-bar.module.css";
import { sideBetween, usualSide } from "./sides.ts";
import { labAtChoice } from "../base/demonstration.ts";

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

/** Cuts each side off from the other one, and from the remaining nodes. */
function cutOff(sides: readonly (readonly string[])[], nodes: readonly string[]): Promise<void> {
  const away = sides.flat();
  if (away.length === 1)
    return act([{ command: "partition.make", params: { kind: "isolate", node: away[0]! } }]);
  const groups = [nodes.filter((node) => !away.includes(node)), ...sides.map((side) => [...side])];
  return act([{ command: "partition.make", params: { kind: "custom", groups } }]);
}

const replacing =
  "This replaces the current partition. To add to it, isolate a node (X), or drag across links.";

function PartitionForm({ close }: { readonly close: () => void }) {
  const nodes = useLab(useShallow((state) => labAtChoice(state)?.nodes.map(({ id }) => id) ?? []));
  const isCut = useLab((state) => labAtChoice(state)?.partition != null);
  const [picked, setPicked] = useState((): readonly (readonly string[])[] => {
    const selected = selectedNode(labStore.getState());
    return [selected === null ? usualSide(nodes) : [selected.id]];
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
  const sides = picked
    .map((side) => nodes.filter((node) => side.includes(node)))
    .filter((side) => side.length > 0);
  const problem =
    sides.length === 0
      ? "Choose at least one node."
      : sides.flat().length === nodes.length
        ? "Leave at least one node on this side."
        : null;
  return (
    <Form
      className={styles["partition"]}
      onSubmit={() => {
        if (problem !== null) return;
        close();
        void cutOff(sides, nodes);
      }}
    >
      <SidePickers
        nodes={nodes}
        sides={picked}
        hint={problem ?? (isCut ? replacing : undefined)}
        onChange={setPicked}
      />
      <Button type="submit" variant="primary" data-focus disabled={problem !== null}>
        {problem !== null
          ? "Cut off"
          : sides.length > 1
            ? "Partition into three sides"
            : `Cut off ${nodesLabel(sides[0]!)}`}
      </Button>
      <OtherKinds nodes={nodes} close={close} />
    </Form>
  );
}

const ofOneNode = {
  "partition.bridge": "Leave one node as the only bridge",
  "partition.one-way": "Block a node’s outgoing traffic",
};

function OtherKinds({ nodes, close }: { readonly nodes: readonly string[]; readonly close: () => void }) {
  const key = useSubject().key;
  const side = sideBetween(nodes, useOwners(useSteadyModel(500), key));
  const hasRing = useFeature("ring");
  const closing = (cut: () => Promise<void>) => () => {
    close();
    void cut();
  };
  const zones = useLab(useShallow((state) => zonesOfLab(labAtChoice(state))));
  const ofZones = zones
    .map((zone) => actionOf({ kind: "zone", zone }, "zone.isolate"))
    .filter(({ problem }) => problem === null);
  const ofNetwork = ["partition.halves", "partition.majorities-ring"].map((id) =>
    actionOf({ kind: "network" }, id),
  );
  return (
    <div className={styles["kinds"]}>
      {ofZones.map((action) => (
        <Button key={action.title} variant="quiet" onClick={closing(() => perform(action))}>
          <span>{action.title}</span>
        </Button>
      ))}
      {side !== null && hasRing && (
        <Button variant="quiet" onClick={closing(() => cutOff([side], nodes))}>
          <span>Partition the owners of {key}</span>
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

type Sides = readonly (readonly string[])[];

interface SidePickersProps {
  readonly nodes: readonly string[];
  readonly sides: Sides;
  readonly hint: string | undefined;
  readonly onChange: (sides: Sides) => void;
}

/** Moves a node to a side, or back to the first side if it is there already. */
const withPicked = (sides: Sides, index: number, node: string): Sides =>
  sides.map((side, place) =>
    place === index && !side.includes(node) ? [...side, node] : side.filter((other) => other !== node),
  );

/** The rows in which the nodes of a partition's second and third side are picked. The first side has all other nodes. */
function SidePickers({ nodes, sides, hint, onChange }: SidePickersProps) {
  const colourOf = useNodeColours();
  const hasThird = sides.length > 1;
  return (
    <>
      {sides.map((side, index) => (
        <Picker
          key={index}
          label={index === 0 ? "Put on the other side" : "Put on a third side"}
          type="checkbox"
          hint={index === sides.length - 1 ? hint : undefined}
          options={nodes.map((node) => ({
            value: node,
            face: shortName(node),
            label: node,
            colour: colourOf(node).strong,
            isChosen: side.includes(node),
          }))}
          onPick={(node) => onChange(withPicked(sides, index, node))}
        />
      ))}
      {nodes.length > 2 && (
        <Button onClick={() => onChange(hasThird ? sides.slice(0, 1) : [...sides, []])}>
          {hasThird ? "Remove the third side" : "Add a third side"}
        </Button>
      )}
    </>
  );
}
