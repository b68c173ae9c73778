/** The rows in which the nodes of a partition's second and third side are picked. The first side has all other nodes. */
import { useNodeColours } from "../base/colours.ts";
import { shortName } from "../base/nodes.ts";
import { Button } from "../base/ui/button.tsx";
import { Picker } from "../base/ui/picker.tsx";

type Sides = readonly (readonly string[])[];

interface Props {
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

export function SidePickers({ nodes, sides, hint, onChange }: Props) {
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
