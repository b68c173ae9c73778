import { ticks } from "d3-array";
import { scaleLinear } from "d3-scale";
import { curveStepAfter, line } from "d3-shape";
import { type Size, useSize } from "../base/ui/use-size.ts";
import styles from "./spread-chart.module.css";
import { type Spread, describeSpread } from "./use-news.ts";

/** Shows how many nodes know a piece of news, over the time since the first node heard it. */
export function SpreadChart({ news }: { readonly news: Spread }) {
  const [box, size] = useSize<HTMLElement>();
  return (
    <figure ref={box} className={styles["chart"]} aria-label={describeSpread(news)}>
      <figcaption>{describeSpread(news)}</figcaption>
      {size !== null && <Curve news={news} {...size} />}
    </figure>
  );
}

function Curve(props: Size & { readonly news: Spread }) {
  const { news, width, em } = props;
  const height = props.height - em * 2;
  const [left, bottom, top] = [em * 2.6, height - em * 1.8, em * 0.8];
  const begin = news.heard[0]?.at ?? 0;
  const arrivals = news.heard.map(({ at }, index) => ({ seconds: (at - begin) / 1000, count: index + 1 }));
  const last = arrivals.at(-1) ?? { seconds: 0, count: 0 };
  const end = Math.max(0.1, last.seconds * 1.08);
  const x = scaleLinear([0, end], [left, width - em]);
  const y = scaleLinear([0, Math.max(1, news.of)], [bottom, top]);
  const path = line<(typeof arrivals)[number]>(
    ({ seconds }) => x(seconds),
    ({ count }) => y(count),
  ).curve(curveStepAfter);
  return (
    <svg width={width} height={height} fontSize={em * 0.85} aria-hidden>
      {ticks(0, news.of, 3).map((count) => (
        <g key={count} transform={`translate(0,${y(count)})`}>
          <line className={styles["grid"]} x1={left} x2={width - em} />
          <text x={left - em * 0.4} dy="0.32em" textAnchor="end">
            {count}
          </text>
        </g>
      ))}
      <line className={styles["all"]} x1={left} x2={width - em} y1={y(news.of)} y2={y(news.of)} />
      {ticks(0, end, 5).map((seconds) => (
        <text key={seconds} x={x(seconds)} y={height - em * 0.4} textAnchor="middle">
          {seconds} s
        </text>
      ))}
      <path className={styles["curve"]} d={path([...arrivals, { seconds: end, count: last.count }]) ?? ""} />
      {arrivals.map(({ seconds, count }) => (
        <circle key={count} className={styles["arrival"]} cx={x(seconds)} cy={y(count)} r={em * 0.22} />
      ))}
    </svg>
  );
}
