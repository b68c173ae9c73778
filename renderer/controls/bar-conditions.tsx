/** The conditions, in a line below the cluster's description. The live bar has its own signs for speed and rate. */
import { conditionsIn, describeConditions, withoutHeadline } from "../../shared/trace/conditions.ts";
import { useLab } from "../base/store.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import styles from "./lab-bar.module.css";

export function BarConditions() {
  const { at } = useSteadyModel(500);
  const eventLog = useLab((state) => state.eventLog);
  const isLive = useLab(({ mode }) => mode.kind === "live");
  const isWhole = useLab(({ cursor }) => cursor === null) && !isLive;
  const conditions = withoutHeadline(conditionsIn(eventLog, isWhole ? undefined : { from: at, to: at }));
  const words = [
    ...describeConditions(conditions.filter(({ kind }) => kind === "setting")),
    ...(isLive ? [] : describeConditions(conditions.filter(({ kind }) => kind !== "setting"))),
  ];
  if (words.length === 0) return null;
  return (
    <span className={styles["conditions"]} title={words.join("\n")}>
      {words.join(" · ")}
    </span>
  );
}
