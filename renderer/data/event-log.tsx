import { ArrowDownToLine, Download, ListTree } from "lucide-react";
import {
  type CSSProperties,
  type KeyboardEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from "react";
import { useShallow } from "zustand/react/shallow";
import { lettersWide } from "../../shared/text/abbreviate.ts";
import { useOperations } from "../base/features.ts";
import { selectionOrder } from "../base/event-clock.ts";
import { labStore, selectEvent, showsMembership, useLab } from "../base/store.ts";
import { openTransferDialog } from "../base/host/transfer-dialog.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Input, Select } from "../base/ui/field.tsx";
import { useSize } from "../base/ui/use-size.ts";
import { everything, type FilterTerms } from "../../shared/trace/search/matcher.ts";
import { EventFilter } from "../base/session/event-filter.ts";
import styles from "./event-log.module.css";
import { columnTitlesOf, EventRow, laneLettersMax } from "./event-row.tsx";
import { rowsAt, scrollTo } from "./event-window.ts";
import { queryOf, termsOf } from "../../shared/trace/search/query.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { isImported, useFollowedTrace, useHasTimes } from "../base/session/imported.ts";
import { scopeOf, typeSearch } from "../base/session/searching.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { cx } from "../base/ui/cx.ts";

/** Events that are filtered in one frame. */
const scanMax = 40_000;
const everyMs = 120;

export function EventLogView() {
  const isEmpty = useLab((state) => state.eventLog.size === 0);
  if (isEmpty)
    return (
      <EmptyState icon={ListTree} title="Every event appears here, in the order it was recorded">
        Once a cluster runs, this log lists the nodes’ events, their messages and your actions.
      </EmptyState>
    );
  return <Log />;
}

function Log() {
  const [terms, setTerms] = useState<FilterTerms>(everything);
  const filter = useFilter(terms);
  const isLive = useLab((state) => state.mode.kind === "live");
  const [follows, setFollows] = useState(isLive);
  const [isImport, lanes] = [useLab(isImported), useLaneNames()];
  const columnTitles = columnTitlesOf(isImport, useHasTimes());
  const laneLetters = Math.min(laneLettersMax, Math.max(6, ...lanes.map(lettersWide)));
  return (
    <div
      className={styles["panel"]}
      data-import={isImport}
      style={{ "--lane-letters": laneLetters } as CSSProperties}
    >
      <FilterBar
        terms={terms}
        onChange={setTerms}
        found={filter.matches.length}
        of={filter.scanned}
        onExport={() =>
          openTransferDialog({ kind: "export", format: "csv", rows: filter.matches.map(({ id }) => id) })
        }
        follows={follows}
        onFollow={isLive ? setFollows : null}
      />
      <div className={cx(styles["row"], styles["titles"])} aria-hidden>
        {columnTitles.map((title) => (
          <span key={title}>{title}</span>
        ))}
      </div>
      <List
        filter={filter}
        columnTitles={columnTitles}
        lanes={lanes}
        follows={follows}
        onStopFollowing={() => setFollows(false)}
      />
    </div>
  );
}

const useLaneNames = (): readonly string[] =>
  useLab(useShallow(({ eventLog }) => eventLog.lanes.map((node) => laneName(eventLog, node))));

/** Filters the session's events as they arrive, without blocking a frame. */
function useFilter(terms: FilterTerms): EventFilter {
  const eventLog = useLab((state) => state.eventLog);
  const membership = useLab(showsMembership);
  const text = useLab((state) => state.search);
  const cones = useLab(selectionOrder);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const filter = useMemo(
    () => new EventFilter({ ...terms, text, membership }, eventLog, cones),
    [terms, text, membership, eventLog, cones],
  );
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    const advance = () => {
      timer = null;
      const isMore = filter.advance(scanMax);
      redraw();
      if (isMore) timer = setTimeout(advance, 0);
    };
    advance();
    const unsubscribe = labStore.subscribe((state, before) => {
      if (state.eventLogVersion !== before.eventLogVersion) timer ??= setTimeout(advance, everyMs);
    });
    return () => {
      unsubscribe();
      if (timer !== null) clearTimeout(timer);
    };
  }, [filter]);
  return filter;
}

function FilterBar(props: {
  readonly terms: FilterTerms;
  readonly onChange: (terms: FilterTerms) => void;
  readonly found: number;
  readonly of: number;
  readonly onExport: () => void;
  readonly follows: boolean;
  readonly onFollow: ((follows: boolean) => void) | null;
}) {
  const { terms, onChange, onFollow } = props;
  const lanes = useLab((state) => state.eventLog.lanes);
  const [isImport, names] = [useLab(isImported), useLaneNames()];
  const isPart = useLab(({ eventLog, loading }) => loading === null && eventLog.isPart);
  const search = useLab((state) => state.search);
  const isPage = useLab((state) => state.isPage);
  const operations = useOperations();
  const [operation = ""] = terms.operations;
  return (
    <search className={styles["bar"]} aria-label="Filter the events">
      {!isImport && (
        <Select
          aria-label="Operation"
          value={operation}
          options={operations.map((op) => [op, op])}
          onValue={(name) => {
            const chosen = operations.find((op) => op === name);
            onChange({ ...terms, operations: new Set(chosen === undefined ? [] : [chosen]) });
          }}
        >
          <option value="">Any operation</option>
        </Select>
      )}
      <Select
        aria-label="Node"
        value={terms.node}
        onValue={(node) => onChange({ ...terms, node })}
        options={(isImport ? lanes : [...lanes, "lab"]).map((node, index) => [node, names[index] ?? node])}
      >
        <option value="">Any node</option>
      </Select>
      {!isImport && (
        <Input
          aria-label="Key"
          placeholder="Key"
          value={terms.key}
          onChange={(event) => onChange({ ...terms, key: event.target.value })}
        />
      )}
      <Input
        type="search"
        aria-label="Words in the event"
        placeholder={isImport ? "Words, or kind:failed" : "Words, or kind:put after:12s"}
        value={search}
        onChange={(event) => typeSearch(event.target.value)}
      />
      <output className={styles["count"]}>
        {props.found.toLocaleString("en")} of {props.of.toLocaleString("en")}
        {isPart && " that this window holds"}
      </output>
      {!isPage && (
        <IconButton
          icon={Download}
          label="Export these rows…"
          disabled={props.found === 0}
          onClick={props.onExport}
        />
      )}
      {onFollow !== null && (
        <Button icon={ArrowDownToLine} aria-pressed={props.follows} onClick={() => onFollow(!props.follows)}>
          Follow
        </Button>
      )}
    </search>
  );
}

function List(props: {
  readonly filter: EventFilter;
  readonly columnTitles: readonly string[];
  readonly lanes: readonly string[];
  readonly follows: boolean;
  readonly onStopFollowing: () => void;
}) {
  const { filter, columnTitles, follows, onStopFollowing } = props;
  const [box, size] = useSize<HTMLDivElement>();
  const [scrolled, setScrolled] = useState(0);
  const selection = useLab((state) => state.selection);
  const cursor = useLab((state) => state.cursor);
  const problem = useLab((state) => queryOf(termsOf(state.search), scopeOf(state)).problem);
  const selected = selection?.kind === "event" ? selection.id : null;
  const count = filter.matches.length;
  const view = size?.height ?? 0;
  const rowHeight = Math.round((size?.em ?? 13) * 1.85);
  const rows = rowsAt(scrolled, view, rowHeight, count);
  /**
   * The scroll position that the list itself has set. A scroll event from another position was caused by the person.
   */
  const own = useRef(-1);
  const wantsFocus = useRef(false);

  const scrollToRow = useEffectEvent((row: number) => {
    const top = scrollTo(row, view, rowHeight, count);
    own.current = top;
    box.current!.scrollTo({ top });
  });

  useLayoutEffect(() => {
    if (follows && view > 0) scrollToRow(Math.max(0, count - 1));
  }, [follows, count, view]);

  // When earlier events are inserted above, the visible rows stay at their place.
  const earlier = useRef(filter.earlier);
  useLayoutEffect(() => {
    const added = filter.earlier - earlier.current;
    earlier.current = filter.earlier;
    if (!follows && added > 0) box.current!.scrollBy({ top: added * rowHeight });
  });

  useLayoutEffect(() => {
    const list = box.current!;
    if (selected === null || view === 0) return;
    wantsFocus.current = list.contains(document.activeElement);
    const shown = list.querySelector(`[data-event="${selected}"]`);
    const row = filter.rowOf(selected);
    if (!isInside(shown, list) && filter.at(row) !== undefined) scrollToRow(row);
  }, [selected, filter, view, box]);

  // The followed trace begins at the top of the list.
  const opening = useFollowedTrace()?.events[0]?.id;
  const hasOpening = opening !== undefined && filter.at(filter.rowOf(opening)) !== undefined;
  useLayoutEffect(() => {
    if (hasOpening && view > 0 && labStore.getState().selection === null)
      scrollToRow(filter.rowOf(opening) + view / rowHeight / 2 - 0.5);
  }, [opening, hasOpening, filter, view, rowHeight]);

  // While the table has the focus, the newly selected row gets the focus when it has been drawn.
  useEffect(() => {
    if (!wantsFocus.current) return;
    const row = box.current!.querySelector<HTMLElement>(`[data-event="${selected}"]`);
    wantsFocus.current = row === null && filter.at(filter.rowOf(selected ?? 0))?.id === selected;
    row?.focus({ preventScroll: true });
  });

  function onKeyDown(stroke: KeyboardEvent, id: number) {
    const step = stroke.key === "ArrowDown" ? 1 : stroke.key === "ArrowUp" ? -1 : 0;
    if (["[", "]", ",", "."].includes(stroke.key)) onStopFollowing();
    if (step === 0) return;
    stroke.preventDefault();
    const next = filter.at(Math.min(Math.max(0, filter.rowOf(id) + step), count - 1));
    if (next === undefined) return;
    onStopFollowing();
    selectEvent(next.id);
  }

  const drawn = Array.from({ length: rows.end - rows.first }, (_, row) => filter.at(rows.first + row)).filter(
    (event) => event !== undefined,
  );
  const reached = drawn.find((event) => event.id === selected)?.id ?? drawn[0]?.id;
  return (
    <div
      ref={box}
      className={styles["list"]}
      onScroll={(event) => {
        const { scrollTop } = event.currentTarget;
        if (Math.abs(scrollTop - own.current) > 2 && follows) onStopFollowing();
        setScrolled(scrollTop);
      }}
    >
      <div className={styles["content"]} style={{ height: rows.height }}>
        <table
          aria-label="Events"
          aria-rowcount={count + 1}
          style={{ transform: `translateY(${rows.offset}px)` }}
        >
          <thead>
            <tr aria-rowindex={1}>
              {columnTitles.map((title) => (
                <th key={title}>
                  <Aloud>{title}</Aloud>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {drawn.map((event, index) => (
              <EventRow
                key={event.id}
                event={event}
                place={rows.first + index}
                height={rowHeight}
                lanes={props.lanes}
                isSelected={event.id === selected}
                isLater={cursor !== null && event.at > cursor}
                isReached={event.id === reached}
                onKeyDown={onKeyDown}
              />
            ))}
          </tbody>
        </table>
      </div>
      {count === 0 && <p className={styles["none"]}>{problem ?? "No event matches the filter."}</p>}
    </div>
  );
}

function isInside(row: Element | null, list: Element): boolean {
  if (row === null) return false;
  const [inner, outer] = [row.getBoundingClientRect(), list.getBoundingClientRect()];
  return inner.top >= outer.top && inner.bottom <= outer.bottom;
}
