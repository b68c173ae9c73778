/** The buttons of programs and real servers in the lab's bar and in a node's inspector. */
import { RotateCw } from "lucide-react";
import { useState } from "react";
import { selectedNode } from "../actions/fault-commands.ts";
import { forEachNode } from "../actions/node-entries.ts";
import { NodeFace } from "../actions/node-face.tsx";
import { runCommand } from "../base/commands.ts";
import { type Hosting, liveKind } from "../base/kind-views.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { requestItem, requestProblemOf, sendNext, titleOf, usualKinds } from "./actions.ts";

/** Without `node`, they act on the selected node or on the only one, and otherwise ask for one. The bar has the form too. */
export function RequestButtons({ node }: { readonly node?: string }) {
  const lab = useLab((state) => state.lab);
  const nodes = lab?.nodes ?? [];
  const selected = useLab((state) => selectedNode(state));
  const clear = nodes.length === 1 ? nodes[0]!.id : selected?.status === "running" ? selected.id : undefined;
  const form = liveKind({ lab }).hosting?.form;
  return (
    <>
      {usualKinds(lab).map((kind) => (
        <RequestButton
          key={kind}
          kind={kind}
          node={node ?? clear}
          isNamed={node === undefined && nodes.length > 1}
        />
      ))}
      {node === undefined && form && <FormButton {...form} />}
    </>
  );
}

function RequestButton(props: {
  readonly kind: string;
  readonly node: string | undefined;
  readonly isNamed: boolean;
}) {
  const { kind, node, isNamed } = props;
  const title = titleOf(kind);
  if (node === undefined)
    return (
      <Menu
        entries={() => [
          { heading: `${title} at which node?` },
          ...forEachNode(({ id }) => requestItem(id, kind)),
        ]}
      >
        <Button variant="primary">{title}</Button>
      </Menu>
    );
  const problem = requestProblemOf(node, kind);
  if (problem !== null) return <Button problem={problem}>{title}</Button>;
  return (
    <Tooltip text={`${title} at ${node}`}>
      <Button variant="primary" onClick={() => void sendNext(node, kind)}>
        <NodeFace label={title} node={isNamed ? node : undefined} />
      </Button>
    </Tooltip>
  );
}

/** Opens the form for a request with any fields. */
function FormButton({ label, title, Content }: Hosting["form"]) {
  const [isOpen, setOpen] = useState(false);
  return (
    <Popover label={title} button={<Button>{label}</Button>} isOpen={isOpen} onOpenChange={setOpen}>
      <Content />
    </Popover>
  );
}

export function AgainButton() {
  return (
    <Tooltip text="Start all nodes from scratch, for example after an edit" keys="Shift+R">
      <Button variant="quiet" icon={RotateCw} onClick={() => runCommand("cluster.again")}>
        Start again
      </Button>
    </Tooltip>
  );
}
