/** The slider that tries other numbers of places for each node. It changes the picture, never the cluster. */
import { useId } from "react";
import { plural } from "../../../base/format.ts";
import styles from "./ring.module.css";

/** Shares even out with the square root of the places, so the first few matter most. */
const usualStops = [1, 2, 3, 4, 5, 6, 8, 12, 20, 32, 50, 90, 150];

export function PlacesSlider(props: {
  readonly places: number;
  /** The cluster's own setting. */
  readonly real: number;
  readonly onChange: (places: number) => void;
}) {
  const { places, real } = props;
  const id = useId();
  const stops = [...new Set([...usualStops, real, places])].sort((a, b) => a - b);
  return (
    <div className={styles["slider"]}>
      <p className={styles["method"]}>
        <label htmlFor={id}>Places for each node</label> <b>{places}</b>
      </p>
      <input
        id={id}
        type="range"
        min={0}
        max={stops.length - 1}
        value={stops.indexOf(places)}
        aria-valuetext={plural(places, "place")}
        aria-describedby={`${id}-note`}
        onChange={(event) => props.onChange(stops[event.target.valueAsNumber]!)}
      />
      <p className={styles["stops"]} aria-hidden>
        {[stops[0], stops[Math.floor(stops.length / 2)], stops.at(-1)].map((stop) => (
          <span key={stop}>{stop}</span>
        ))}
      </p>
      <p id={`${id}-note`} className={styles["hint"]}>
        {places === real
          ? "As in this cluster. Fewer give uneven shares."
          : `Only a what-if: this cluster has ${real}.`}
      </p>
    </div>
  );
}
