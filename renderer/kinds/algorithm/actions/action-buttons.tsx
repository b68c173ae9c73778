/** The buttons of an algorithm's actions. Each acts at once when node and argument are clear, and otherwise asks. */
import { ChevronDown } from "lucide-react";
import { useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { Menu } from "../../../base/ui/menu.tsx";
import { Tooltip } from "../../../base/ui/tooltip.tsx";
import { selectedNode } from "../../../actions/fault-commands.ts";
import { NodeFace } from "../../../actions/node-face.tsx";
import {
  type AlgorithmAction,
  choiceEntries,
  isOfferedBy,
  nodeEntries,
  presentActions,
  problemOf,
  runnerOf,
  titleOf,
} from "./actions.ts";

/** The bar has room for so many. The others share a menu. */
const buttonsMax = 4;

/** With `node`, only those that it offers. Otherwise they act on the selected node, or ask for one. */
export function ActionButtons({
  node,
  faults = false,
}: {
  readonly node?: string;
  readonly faults?: boolean;
}) {
  const nodes = useLab((state) => state.lab)?.nodes.map(({ id }) => id) ?? [];
  const selected = useLab((state) => selectedNode(state)?.id);
  const all = presentActions().filter(
    (action) => action.isFault === faults && (node === undefined || isOfferedBy(action, node)),
  );
  const shown = node === undefined && all.length > buttonsMax ? all.slice(0, buttonsMax - 1) : all;
  const nodesOffering = (action: AlgorithmAction) => nodes.filter((each) => isOfferedBy(action, each));
  const targetOf = (action: AlgorithmAction) => {
    const offering = nodesOffering(action);
    const isReady =
      selected !== undefined && offering.includes(selected) && problemOf(action, selected) === null;
    return node ?? (offering.length === 1 ? offering[0] : isReady ? selected : undefined);
  };
  return (
    <>
      {shown.map((action) => (
        <ActionButton
          key={action.id}
          action={action}
          node={targetOf(action)}
          isNamed={node === undefined && nodesOffering(action).length > 1}
        />
      ))}
      {shown.length < all.length && (
        <Menu
          entries={() =>
            all.slice(shown.length).map((action) => ({ label: action.title, entries: nodeEntries(action) }))
          }
        >
          <Button variant="primary" icon={ChevronDown}>
            More actions
          </Button>
        </Menu>
      )}
    </>
  );
}

function ActionButton({
  action,
  node,
  isNamed,
}: {
  readonly action: AlgorithmAction;
  /** Whether the node is the selected one of several, so that the button must name it. */
  readonly isNamed: boolean;
  readonly node: string | undefined;
}) {
  const look = action.isFault ? {} : ({ variant: "primary" } as const);
  const menu = (heading: string, entries: () => ReturnType<typeof nodeEntries>) => (
    <Menu entries={() => [{ heading }, ...entries()]}>
      <Button {...look}>{action.label}</Button>
    </Menu>
  );
  if (node === undefined) return menu(`${action.title}: which node?`, () => nodeEntries(action));
  const [problem, run] = [problemOf(action, node), runnerOf(action, node)];
  if (problem !== null) return <Button problem={problem}>{action.label}</Button>;
  if (run === null) return menu(titleOf(action, node), () => choiceEntries(action, node));
  return (
    <Tooltip text={titleOf(action, node)}>
      <Button {...look} onClick={run}>
        <NodeFace label={action.label} node={isNamed ? node : undefined} />
      </Button>
    </Tooltip>
  );
}
