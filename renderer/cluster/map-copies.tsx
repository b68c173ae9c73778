import type { SessionModel } from "../../shared/trace/model.ts";
import { shortName, type ShownNode } from "../base/nodes.ts";
import type { Size } from "../base/ui/use-size.ts";
import type { Point } from "./geometry.ts";
import type { Held } from "./held.ts";
import styles from "./map-copies.module.css";
import type { MapLayout } from "./map-layout.ts";
import { isAbove, linesOf } from "./map-nodes.tsx";
import { doubtsAbout } from "./network.ts";
import type { Copies } from "./use-copies.ts";
import { groupsOf, leadWords } from "../../shared/trace/raft/groups.ts";

interface MapCopiesProps {
  readonly model: SessionModel;
  readonly nodes: readonly ShownNode[];
  readonly layout: MapLayout;
  readonly size: Size;
  readonly copies: Copies;
  readonly diskFaults: ReadonlyMap<string, readonly string[]>;
}

/** Shows which versions the nodes hold: for one key beside each node, for several keys in a table. */
export function MapCopies(props: MapCopiesProps) {
  const { keys } = props.copies;
  if (props.layout.labels === "none" || keys.length === 0) return null;
  return keys.length === 1 ? <Beside {...props} keyName={keys[0]!} /> : <Table {...props} />;
}

function Beside(props: MapCopiesProps & { readonly keyName: string }) {
  const { model, nodes, layout, size, copies, keyName } = props;
  const { centre, labels, places, radius } = layout;
  const groups = groupsOf(model);
  return nodes.map((node) => {
    const place = places.get(node.node);
    const held = copies.of(node.node, keyName);
    if (place === undefined || held.length === 0) return null;
    const lines = linesOf({
      node,
      labels,
      doubt: doubtsAbout(model, node.node),
      leads: leadWords(groups, node.node),
      hasDiskFault: props.diskFaults.has(node.node),
    });
    const above = isAbove(place, centre, size.em);
    const away = radius + size.em * (0.55 + 1.05 * lines.length);
    return (
      <div
        key={node.node}
        className={styles["beside"]}
        data-above={above}
        style={{
          left: place.x,
          top: place.y + (above ? -away : away),
          maxWidth: roomAt(place, [...places.values()], size) - 4,
        }}
      >
        <Versions held={held} />
      </div>
    );
  });
}

/** The width for the text beside a node, so that neighbouring texts do not overlap. */
function roomAt(place: Point, places: readonly Point[], { width, em }: Size): number {
  const beside = places
    .filter((other) => other !== place && Math.abs(other.y - place.y) < em * 3)
    .map(({ x }) => Math.abs(x - place.x));
  return Math.min(2 * place.x, 2 * (width - place.x), ...beside);
}

function Table({ nodes, copies }: MapCopiesProps) {
  return (
    <table className={styles["table"]} aria-label="Copies">
      <thead>
        <tr>
          <th scope="col" aria-label="Key" />
          {nodes.map(({ node }) => (
            <th key={node} scope="col">
              {shortName(node)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {copies.keys.map((key) => (
          <tr key={key}>
            <th scope="row">{key}</th>
            {isSame(nodes.map(({ node }) => copies.of(node, key))) ? (
              <td colSpan={nodes.length}>
                <Versions held={copies.of(nodes[0]!.node, key)} />
              </td>
            ) : (
              nodes.map(({ node }) => (
                <td key={node}>
                  <Versions held={copies.of(node, key)} />
                </td>
              ))
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const isSame = (all: readonly (readonly Held[])[]) =>
  new Set(all.map((held) => held.map(({ kind, text }) => `${kind} ${text}`).join("\n"))).size === 1;

function Versions({ held }: { readonly held: readonly Held[] }) {
  return (
    <ul className={styles["versions"]}>
      {held.map(({ kind, text }, index) => (
        <li key={index} data-kind={kind} title={text}>
          {text}
        </li>
      ))}
    </ul>
  );
}
