import {
  CircleCheck,
  CircleHelp,
  CircleMinus,
  CircleX,
  Eye,
  type LucideIcon,
  TriangleAlert,
} from "lucide-react";
import type { NodeId } from "../../shared/ids.ts";
import { isJoined } from "../../shared/trace/cluster.ts";
import type { Belief } from "../../shared/trace/state/fold.ts";
import type { MemberStatus } from "../../shared/events/names.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { isDown } from "../../shared/trace/faults/processes.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { isSimulated, labStore, select, useLab } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { diskFaultsOf } from "../../shared/pictures/cluster/node-faults.ts";
import { useFaults } from "../actions/use-faults.ts";
import { agoText } from "../base/format.ts";
import {
  doubtsAbout,
  doubtText,
  isSplit,
  verdictOn,
  verdictText,
} from "../../shared/pictures/cluster/beliefs.ts";
import styles from "./members.module.css";
import { type ShownNode, shownNodes } from "../base/nodes.ts";
import { SpreadChart } from "./spread-chart.tsx";
import { useNews } from "./use-news.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";

const icons: Record<MemberStatus, LucideIcon> = {
  alive: CircleCheck,
  suspect: CircleHelp,
  dead: CircleX,
  left: CircleMinus,
};

export function Members() {
  const model = useSteadyModel(250);
  const nodes = shownNodes(model);
  const diskFaults = diskFaultsOf(useFaults());
  const news = useNews(model);
  const areProcesses = useLab((state) => !isSimulated(state) && !isJoined(state.eventLog));
  if (nodes.length === 0 || model.beliefs.size === 0)
    return (
      <EmptyState icon={Eye} title="What each node believes of the others appears here">
        Beliefs appear after the first gossip round, a moment after the nodes have started.
      </EmptyState>
    );
  return (
    <div className={styles["panel"]}>
      {news !== null && <SpreadChart news={news} />}
      <table
        className={styles["table"]}
        aria-label="Beliefs: each row is an observer, and each column is an observed node"
      >
        <thead>
          <tr>
            <th scope="col" className={styles["corner"]}>
              about
            </th>
            {nodes.map(({ node }) => (
              <th key={node} scope="col">
                <NodeName node={node} />
                <Split model={model} nodes={nodes} about={node} />
              </th>
            ))}
          </tr>
          <tr className={styles["truth"]}>
            <th scope="row">The lab knows</th>
            {nodes.map((node) => (
              <td key={node.node}>
                <b>{node.status}</b>
                <span className={styles["more"]}>
                  {[
                    areProcesses && (node.pid === null ? "no process" : `process ${node.pid}`),
                    node.clockLost && "clock lost",
                  ]
                    .filter(Boolean)
                    .join(", ")}
                </span>
                {diskFaults.get(node.node)?.map((text) => (
                  <span key={text} className={styles["verdict"]}>
                    {text}
                  </span>
                ))}
              </td>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map((observer) => (
            <tr key={observer.node} className={cx(!isWatching(observer) && styles["silent"])}>
              <th scope="row">
                <NodeName node={observer.node} />
                <span className={styles["more"]}>{describeObserver(observer)}</span>
              </th>
              {nodes.map((about) => (
                <BeliefCell
                  key={about.node}
                  observer={observer}
                  about={about}
                  belief={model.beliefs.get(observer.node)?.get(about.node)}
                  at={model.at}
                />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

const isWatching = ({ status }: ShownNode) => status === "running" || status === "starting";

const describeObserver = (observer: ShownNode) =>
  isWatching(observer)
    ? "thinks:"
    : isDown(observer.status)
      ? observer.status
      : `${observer.status}: last belief`;

function describeNoBelief({ status }: ShownNode): string {
  if (isDown(status)) return "nothing";
  return isJoined(labStore.getState().eventLog) ? "not known" : "never heard of it";
}

function NodeName({ node }: { readonly node: string }) {
  const isSelected = useLab((state) => state.selection?.kind === "node" && state.selection.node === node);
  return (
    <button
      type="button"
      className={cx(styles["name"], isSelected && styles["selected"])}
      aria-pressed={isSelected}
      onClick={() => select({ kind: "node", node })}
    >
      {node}
    </button>
  );
}

/** Marks a column when observers doubt the node, or disagree about it. */
function Split(props: {
  readonly model: SessionModel;
  readonly nodes: readonly ShownNode[];
  readonly about: NodeId;
}) {
  const { model, about } = props;
  const beliefs = props.nodes
    .filter((observer) => isWatching(observer) && observer.node !== about)
    .flatMap((observer) => model.beliefs.get(observer.node)?.get(about)?.status ?? []);
  const text = doubtText(doubtsAbout(model, about)) ?? (isSplit(beliefs) ? "observers differ" : null);
  if (text === null) return null;
  return (
    <span className={styles["split"]}>
      <TriangleAlert aria-hidden className={styles["icon"]} /> {text}
    </span>
  );
}

function BeliefCell(props: {
  readonly observer: ShownNode;
  readonly about: ShownNode;
  readonly belief: Belief | undefined;
  readonly at: number;
}) {
  const { observer, about, belief } = props;
  if (observer.node === about.node) return <td className={styles["self"]}>itself</td>;
  if (belief === undefined) return <td className={styles["self"]}>{describeNoBelief(observer)}</td>;
  const verdict = verdictOn(about.status, belief.status);
  const Icon = icons[belief.status];
  return (
    <td className={cx(isWatching(observer) && styles[verdict])}>
      <span className={cx(styles["status"], styles[belief.status])}>
        <Icon aria-hidden className={styles["icon"]} /> <Aloud>{observer.node} thinks: </Aloud>
        {belief.status}
      </span>
      <span className={styles["more"]}>
        for {agoText(props.at - belief.since)}, incarnation {belief.incarnation}
      </span>
      {verdict !== "agrees" && isWatching(observer) && (
        <span className={styles["verdict"]}>{verdictText(verdict, belief.status)}</span>
      )}
    </td>
  );
}
