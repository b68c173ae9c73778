/** The chart of requests, for the window and for reports. The pointer and the arrow keys read it, and open a request. */
import { type KeyboardEvent, type MouseEvent, useMemo, useState } from "react";
import type { TimeMs } from "../../shared/ids.ts";
import type { ChartFault, ChartRequest } from "../../shared/trace/impact/sums.ts";
import { useSize } from "../base/ui/use-size.ts";
import { useTokens } from "../timeline/paint/use-tokens.ts";
import { measureIn } from "../timeline/story/shapes.tsx";
import styles from "./chart.module.css";
import { describeColumn, describeCount, describeRequest } from "./describe.ts";
import { Drawing } from "./drawing.tsx";
import { FaultLabels, MoreFaults } from "./fault-labels.tsx";
import { type Charted, layOut, type Layout, markAt } from "./layout.ts";

interface ChartProps<Request extends ChartRequest> {
  readonly charted: Charted<Request>;
  /** All nodes of the session, which decide the colours. */
  readonly lanes?: readonly string[];
  readonly cursor: TimeMs | null;
  /** Says what a click on a request does. */
  readonly hint: string;
  readonly onRequest: (request: Request) => void;
  readonly onFault: (fault: ChartFault) => void;
  /** A click beside the requests. */
  readonly onMoment?: (at: TimeMs) => void;
}

interface Pointed<Request> {
  readonly text: string;
  readonly request?: Request | undefined;
}

export function RequestsChart<Request extends ChartRequest>(props: ChartProps<Request>) {
  const { charted, hint, onFault } = props;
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
        {layout !== null && <Plot {...props} {...{ layout, pointed, point }} />}
        <FaultLabels {...faults} />
      </div>
      <p className={styles["reading"]}>{pointed?.text ?? `${describeCount(sums)}. ${hint}${thinning}`}</p>
      <MoreFaults {...faults} />
    </div>
  );
}

/** The place of the mark that a key leads to: -1 if there is none, and undefined for other keys. */
function placeAfter(
  { key, shiftKey }: KeyboardEvent,
  marks: readonly ChartRequest[],
  place: number,
): number | undefined {
  const page = Math.ceil(marks.length / 20);
  const steps: Partial<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageUp: -page,
    PageDown: page,
    Home: -Infinity,
    End: Infinity,
  };
  const step = steps[key];
  if (step === undefined) return undefined;
  if (!shiftKey) return Math.max(0, Math.min(marks.length - 1, place + step));
  return step > 0
    ? marks.findIndex(({ isOk }, index) => !isOk && index > place)
    : marks.findLastIndex(({ isOk }, index) => !isOk && index < place);
}

/** A chart that the lab has sent again has other objects for the same requests. */
function placeOf(marks: readonly ChartRequest[], request: ChartRequest | undefined): number {
  if (request === undefined) return -1;
  return marks.includes(request) ? marks.indexOf(request) : marks.findIndex(({ at }) => at >= request.at);
}

interface PlotProps<Request extends ChartRequest> extends ChartProps<Request> {
  readonly layout: Layout;
  readonly pointed: Pointed<Request> | null;
  readonly point: (pointed: Pointed<Request> | null) => void;
}

function Plot<Request extends ChartRequest>(props: PlotProps<Request>) {
  const { charted, lanes, cursor, layout, pointed, point, onRequest, onMoment } = props;
  const [{ sums, span }, { x, yOf, nodes, strips }] = [charted, layout];
  const current = pointed?.request;
  const place = placeOf(sums.marks, current);
  const under = ({ clientX, clientY, currentTarget }: MouseEvent): Pointed<Request> & { at: TimeMs } => {
    const box = currentTarget.getBoundingClientRect();
    const [left, top] = [clientX - box.left, clientY - box.top];
    const [at, request] = [x.invert(left), markAt(layout, sums.marks, left, top)];
    const node = nodes[Math.floor((top - strips.top) / strips.pitch)];
    return {
      at,
      request,
      text: request ? describeRequest(charted, request) : describeColumn(charted, at, node),
    };
  };
  const onClick = (event: MouseEvent): void => {
    const { at, request } = under(event);
    if (request === undefined) onMoment?.(at);
    else onRequest(request);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [next, opens] = [
      placeAfter(event, sums.marks, place),
      event.key === "Enter" && current !== undefined,
    ];
    if (event.ctrlKey || event.metaKey || event.altKey || (next === undefined && !opens)) return;
    event.preventDefault();
    event.stopPropagation();
    const request = sums.marks[next ?? -1];
    if (opens) onRequest(current!);
    else if (request !== undefined) point({ request, text: describeRequest(charted, request) });
  };
  return (
    <div
      className={styles["plot"]}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
      role="slider"
      tabIndex={0}
      aria-label="Request chart. Arrow keys select a request, or a failed request with Shift. Enter opens the request"
      aria-valuemin={0}
      aria-valuemax={sums.marks.length}
      aria-valuenow={place + 1}
      aria-valuetext={pointed?.text ?? describeCount(sums)}
      data-points={current !== undefined}
      onPointerMove={(event) => point(under(event))}
      onPointerLeave={() => point(null)}
      onBlur={() => point(null)}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      <Drawing layout={layout} sums={sums} lanes={lanes} />
      {cursor !== null && span.from <= cursor && cursor <= span.to && (
        <div
          className={styles["cursor"]}
          data-cursor
          style={{ left: x(cursor), top: strips.top, height: layout.bottom - strips.top }}
        />
      )}
      {current !== undefined && (
        <div className={styles["ring"]} data-ring style={{ left: x(current.at), top: yOf(current) }} />
      )}
    </div>
  );
}
