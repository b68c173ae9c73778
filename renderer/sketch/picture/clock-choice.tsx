import type { ClockKind } from "../../../shared/pictures/sketch/types.ts";
import { WordChoice } from "../../base/ui/toggle.tsx";

export const clockTitles: Readonly<Record<ClockKind, string>> = {
  none: "none",
  lamport: "Lamport",
  vector: "vector",
};

export function ClockChoice<Kind extends ClockKind>(props: {
  readonly kinds: readonly Kind[];
  readonly value: Kind;
  readonly onChange: (kind: Kind) => void;
}) {
  const options = props.kinds.map((name) => ({ name, label: clockTitles[name] }));
  return <WordChoice label="Clocks" options={options} value={props.value} onChange={props.onChange} />;
}
