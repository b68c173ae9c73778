/** The figure of a proof: bars on their clients' lanes, and below them the order or the cycle. All of it is real text. */
import { type CSSProperties, Fragment } from "react";
import type { Chain, Label, ProofFigure } from "../../shared/explain/figure/types.ts";
import { escapeLine } from "../../shared/text/escape.ts";
import { useSize } from "../base/ui/use-size.ts";
import { type BarGrid, barGrid, type PlacedBar } from "./bar-grid.ts";
import styles from "./figure.module.css";

/** Maximum width of the clients' names, in em. */
const namesWidth = 9;

export function FigureView({ bars, chains, objections, notes }: ProofFigure) {
  const [element, size] = useSize<HTMLElement>();
  const grid = barGrid(bars);
  const needed = grid.columns.reduce((sum, { width }) => sum + width, namesWidth);
  return (
    <figure ref={element} className={styles["figure"]} aria-label="What the clients saw">
      {size !== null && (needed * size.em <= size.width ? <Lanes {...grid} /> : <ThinBars {...grid} />)}
      {chains.map((chain, index) => (
        <ChainView key={index} {...chain} />
      ))}
      {objections.length > 0 && <p className={styles["objections"]}>{escapeLine(objections.join(" "))}</p>}
      {notes.length > 0 && <p className={styles["quiet"]}>{escapeLine(notes.join(" "))}</p>}
    </figure>
  );
}

const colours = ({ tone }: Label) =>
  (tone ? { "--strong": `var(--lc-${tone})`, "--soft": `var(--lc-${tone}-soft)` } : {}) as CSSProperties;

const barProps = ({ bar, start, end }: PlacedBar, gridRow?: number) => ({
  className: styles["bar"],
  style: { ...colours(bar), gridRow, gridColumn: `${start} / ${end}` },
  "data-bar": bar.tone ?? "",
  "data-unknown": bar.to === null,
});

function Badge({ badge }: Label) {
  return badge && <b className={styles["badge"]}>{badge}</b>;
}

function Lanes(grid: BarGrid) {
  const tracks = grid.columns.map(({ width, grows }) => (grows ? `minmax(${width}em, auto)` : `${width}em`));
  return (
    <div
      className={styles["lanes"]}
      style={{ gridTemplateColumns: `fit-content(${namesWidth}em) ${tracks.join(" ")}` }}
    >
      <ThenArrow {...grid} />
      {grid.rows.map((row, index) => (
        <Fragment key={index}>
          <span className={styles["client"]} style={{ gridRow: index + 1 }}>
            {escapeLine(row[0]!.bar.client)}
          </span>
          {row.map((placed) => (
            <div key={placed.start} {...barProps(placed, index + 1)}>
              <Badge {...placed.bar} /> <span>{escapeLine(placed.bar.text)}</span>
            </div>
          ))}
        </Fragment>
      ))}
    </div>
  );
}

/** A dotted line at the end of one bar, and from there an arrow to the blamed one, if the way is free. */
function ThenArrow({ bars, rows }: BarGrid) {
  const later = bars.find(({ bar }) => bar.after !== undefined);
  const earlier = bars.find(({ bar }) => bar.to === later?.bar.after);
  if (later === undefined || earlier === undefined) return null;
  const row = rows.findIndex((each) => each.includes(later));
  if (rows[row]!.some(({ end }) => earlier.end < end && end < later.start)) return null;
  return (
    <>
      <i className={styles["moment"]} style={{ gridArea: `1 / ${earlier.end} / ${rows.length + 1}` }} />
      <small
        className={styles["then"]}
        style={{ gridArea: `${row + 1} / ${earlier.end} / auto / ${later.start}` }}
        aria-hidden
      >
        then
      </small>
    </>
  );
}

/** Where the bars have no room for words, each has its own row, below its words. */
function ThinBars({ bars, columns }: BarGrid) {
  return (
    <div className={styles["thin"]} style={{ gridTemplateColumns: `0 repeat(${columns.length}, 1fr)` }}>
      {bars.map((placed) => (
        <Fragment key={placed.start}>
          <p style={colours(placed.bar)}>
            <Badge {...placed.bar} /> <b>{escapeLine(placed.bar.text)}</b>{" "}
            <span className={styles["quiet"]}>{escapeLine(placed.bar.client)}</span>
          </p>
          <div {...barProps(placed)} />
        </Fragment>
      ))}
    </div>
  );
}

function ChainView({ heading, links, isCycle }: Chain) {
  return (
    <div className={styles[isCycle ? "cycle" : "order"]}>
      <p>{escapeLine(heading)}</p>
      <ol>
        {links.map((link, index) => (
          <li key={index} style={colours(link)}>
            <Badge {...link} />
            <p>
              <span>{escapeLine(link.text)}</span> <b>{escapeLine(link.note)}</b>
            </p>
          </li>
        ))}
      </ol>
    </div>
  );
}
