/** The surface of a chart of requests. The pointer and the arrow keys read it, and open a request. */
import type { KeyboardEvent, MouseEvent, ReactNode } from "react";
import type { TimeMs } from "../../shared/ids.ts";
import type { ChartRequest } from "../../shared/trace/impact/sums.ts";
import styles from "./chart.module.css";
import { describeCount, describeRequest } from "./describe.ts";
import { type Charted, type Layout, markAt } from "./layout.ts";

export interface Pointed<Request> {
  readonly text: string;
  readonly request?: Request | undefined;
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

interface Props<Request extends ChartRequest> {
  readonly charted: Charted<Request>;
  readonly layout: Pick<Layout, "x" | "yOf">;
  /** The line of the time cursor, in pixels. */
  readonly cursor: { readonly left: number; readonly top: number; readonly height: number } | null;
  readonly pointed: Pointed<Request> | null;
  readonly point: (pointed: Pointed<Request> | null) => void;
  /** For a point beside the requests. */
  readonly describeAt: (left: number, top: number) => string;
  readonly onRequest: (request: Request) => void;
  readonly onMoment?: ((at: TimeMs) => void) | undefined;
  /** The drawing. */
  readonly children: ReactNode;
}

export function RequestPlot<Request extends ChartRequest>(props: Props<Request>) {
  const { charted, cursor, layout, pointed, point, describeAt, onRequest, onMoment, children } = props;
  const [{ sums }, { x, yOf }] = [charted, layout];
  const current = pointed?.request;
  const place = placeOf(sums.marks, current);
  const under = ({ clientX, clientY, currentTarget }: MouseEvent): Pointed<Request> & { at: TimeMs } => {
    const box = currentTarget.getBoundingClientRect();
    const [left, top] = [clientX - box.left, clientY - box.top];
    const [at, request] = [x.invert(left), markAt(layout, sums.marks, left, top)];
    return { at, request, text: request ? describeRequest(charted, request) : describeAt(left, top) };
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
      {children}
      {cursor !== null && <div className={styles["cursor"]} data-cursor style={cursor} />}
      {current !== undefined && (
        <div className={styles["ring"]} data-ring style={{ left: x(current.at), top: yOf(current) }} />
      )}
    </div>
  );
}
