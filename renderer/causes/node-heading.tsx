/** The heading of a node's column in a table: its name in its colour. */
import type { NodeId } from "../../shared/ids.ts";
import { abbreviate } from "../../shared/text/abbreviate.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { useNodeColours } from "../base/colours.ts";
import { shortName } from "../base/nodes.ts";
import { useLab } from "../base/store.ts";
import styles from "./compared-table.module.css";

/** The short name of a lane, unless another lane has the same. */
function headingOf(name: string, all: readonly string[]): string {
  const isShared = all.some((other) => other !== name && shortName(other) === shortName(name));
  return isShared ? abbreviate(name, all, 6) : shortName(name);
}

interface Props {
  readonly node: NodeId;
  readonly among: readonly NodeId[];
  /** True where there is room for the whole name. */
  readonly isWhole?: boolean;
}

export function NodeHeading({ node, among, isWhole = false }: Props) {
  const eventLog = useLab((state) => state.eventLog);
  const colourOf = useNodeColours();
  const [name, names] = [laneName(eventLog, node), among.map((other) => laneName(eventLog, other))];
  return (
    <th scope="col" aria-label={name} title={name}>
      <span className={styles["column"]} style={{ background: colourOf(node).strong }}>
        {isWhole ? name : headingOf(name, names)}
      </span>
    </th>
  );
}
