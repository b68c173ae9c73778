/** The chart of requests in a report, on a linear axis of time that can be zoomed. */
import { useMemo, useState } from "react";
import type { TimeMs } from "../../shared/ids.ts";
import type { ChartFault, ChartRequest } from "../../shared/trace/impact/sums.ts";
import { useSize } from "../base/ui/use-size.ts";
import { useTokens } from "../timeline/paint/use-tokens.ts";
import { measureIn } from "../timeline/story/shapes.tsx";
import styles from "./chart.module.css";
import { describeColumn, describeCount } from "./describe.ts";
import { Drawing } from "./drawing.tsx";
import { FaultLabels, MoreFaults } from "./fault-labels.tsx";
import { type Charted, layOut, type Layout } from "./layout.ts";
import { type Pointed, RequestPlot } from "./request-plot.tsx";

interface ChartProps<Request extends ChartRequest> {
  readonly charted: Charted<Request>;
  readonly cursor: TimeMs | null;
  /** Says what a click on a request does. */
  readonly hint: string;
  readonly onRequest: (request: Request) => void;
  readonly onFault: (fault: ChartFault) => void;
  /** A click beside the requests. */
  readonly onMoment?: (at: TimeMs) => void;
}

function cursorLine({ x, strips, bottom }: Layout, { span }: Charted, at: TimeMs | null) {
  return at === null || at < span.from || at > span.to
    ? null
    : { left: x(at), top: strips.top, height: bottom - strips.top };
}

export function RequestsChart<Request extends ChartRequest>(props: ChartProps<Request>) {
  const { charted, cursor, hint, onFault, onRequest, onMoment } = props;
  const { sums } = charted;
  const [[room, size], tokens] = [useSize<HTMLDivElement>(), useTokens()];
  const measure = useMemo(() => measureIn(tokens), [tokens]);
  const layout = useMemo(
    () => size && layOut(charted, size, (text) => measure(text, { size: size.em, weight: 600 })),
    [charted, size, measure],
  );
  const [pointed, point] = useState<Pointed<Request> | null>(null);
  const faults = { bands: layout?.bands ?? [], origin: sums.origin, onFault };
  const thinning = sums.marks.length < sums.requests ? " Requests that lie close together share a mark." : "";
  return (
    <div className={styles["chart"]}>
      <div ref={room} className={styles["room"]}>
        {layout !== null && (
          <RequestPlot
            {...{ charted, layout, pointed, point, onRequest, onMoment }}
            cursor={cursorLine(layout, charted, cursor)}
            describeAt={(left, top) => {
              const { x, nodes, strips } = layout;
              return describeColumn(
                charted,
                x.invert(left),
                nodes[Math.floor((top - strips.top) / strips.pitch)],
              );
            }}
          >
            <Drawing layout={layout} sums={sums} />
          </RequestPlot>
        )}
        <FaultLabels {...faults} />
      </div>
      <p className={styles["reading"]}>{pointed?.text ?? `${describeCount(sums)}. ${hint}${thinning}`}</p>
      <MoreFaults {...faults} />
    </div>
  );
}
