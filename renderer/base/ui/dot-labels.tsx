import { dotLabel } from "../../../shared/trace/keys/actor-labels.ts";
import { useLab } from "../store.ts";

/** The dots of versions, joined by "and". The tooltip has the raw names, if they differ. */
export function DotLabels({ dots }: { readonly dots: readonly string[] }) {
  const eventLog = useLab((state) => state.eventLog);
  const [raw, shown] = [dots.join(" and "), dots.map((dot) => dotLabel(eventLog, dot)).join(" and ")];
  return <span title={raw === shown ? undefined : raw}>{shown}</span>;
}
