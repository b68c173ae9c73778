import { useEffect, useRef } from "react";
import type { EventOperation, RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { isByHand } from "../actions/waiting.ts";
import { isSupported } from "../base/features.ts";
import { isGoingOn, labStore, type LabStore, showsMembership } from "../base/store.ts";
import { traceCross } from "../base/ui/glyphs.ts";
import styles from "./cluster-map.module.css";
import { between, trimmed } from "./geometry.ts";
import type { MapLayout } from "./map-layout.ts";
import type { Size } from "../base/ui/use-size.ts";

interface Dot {
  readonly op: EventOperation;
  readonly from: string;
  readonly to: string;
  readonly start: number;
  readonly isLost: boolean;
}

/**
 * Time for a message on its way. It must be long enough to be seen, although a real message within one machine takes
 * less than a millisecond.
 */
const flightMs = 480;
const dotsMax = 48;

const newestIn = (eventLog: EventLog) => eventLog.all.at(-1)?.id ?? 0;

const mayMove = () => !window.matchMedia("(prefers-reduced-motion: reduce)").matches;

/** Shows the newest messages as signs that travel along their links. Lost messages stop half way. */
export function MessageDots({ layout, size }: { readonly layout: MapLayout; readonly size: Size }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const element = canvas.current!;
    const scale = window.devicePixelRatio;
    element.width = size.width * scale;
    element.height = size.height * scale;
    const context = element.getContext("2d")!;
    let dots: Dot[] = [];
    let seen = newestIn(labStore.getState().eventLog);
    let frame = 0;
    // Reading a colour forces a style recalculation. They are kept for one flight, so a new theme shows soon.
    const colours = new Map<string, string>();
    let readAt = 0;

    function colourOf({ isLost, op }: Dot): string {
      const name = isLost ? "--lc-cut" : `--lc-${op}`;
      if (!colours.has(name)) colours.set(name, getComputedStyle(element).getPropertyValue(name));
      return colours.get(name)!;
    }

    function draw(now: number) {
      frame = 0;
      context.setTransform(scale, 0, 0, scale, 0, 0);
      context.clearRect(0, 0, size.width, size.height);
      if (now - readAt > flightMs) {
        colours.clear();
        readAt = now;
      }
      dots = dots.filter((dot) => now - dot.start < flightMs);
      for (const dot of dots) drawDot(context, colourOf(dot), dot, layout, (now - dot.start) / flightMs);
      if (dots.length > 0) frame = requestAnimationFrame(draw);
    }

    const unsubscribe = labStore.subscribe((state, before) => {
      if (state.eventLog !== before.eventLog) seen = 0;
      if (state.eventLogVersion === before.eventLogVersion && state.eventLog === before.eventLog) return;
      const { eventLog } = state;
      const isNow = isGoingOn(state) && state.cursor === null && state.loading === null;
      const newest = isNow && mayMove() ? eventLog.all.slice(-400) : [];
      const fresh = newest.filter(({ id }) => id > seen);
      seen = newestIn(eventLog);
      const start = performance.now();
      for (const event of fresh) {
        const dot = isShown(event, state) ? dotOf(event, start, isByHand(state)) : null;
        if (dot !== null && dots.length < dotsMax) dots.push(dot);
      }
      if (dots.length > 0 && frame === 0) frame = requestAnimationFrame(draw);
    });
    return () => {
      unsubscribe();
      cancelAnimationFrame(frame);
    };
  }, [layout, size]);
  return <canvas ref={canvas} className={styles["dots"]} aria-hidden />;
}

/**
 * The story has only the messages of requests, so that a lab in which nobody does anything is quiet. Without keys,
 * it has all messages.
 */
function isShown({ op }: RecordedEvent, state: LabStore): boolean {
  if (op === "membership") return showsMembership(state);
  if (state.detail !== "story" || !isSupported({ needs: ["keys"] }, state)) return true;
  return op === "put" || op === "get" || op === "delete";
}

/** A message that has to wait travels when it is delivered. */
function dotOf({ type, op, node, peer }: RecordedEvent, start: number, waits: boolean): Dot | null {
  if ((type !== (waits ? "receive" : "send") && type !== "lost") || peer === undefined) return null;
  const [from, to] = type === "receive" ? [peer, node] : [node, peer];
  return { op, from, to, start, isLost: type === "lost" };
}

function drawDot(
  context: CanvasRenderingContext2D,
  colour: string,
  dot: Dot,
  { places, radius, em }: MapLayout,
  progress: number,
) {
  const [from, to] = [places.get(dot.from), places.get(dot.to)];
  if (from === undefined || to === undefined) return;
  const { x, y } = between(
    trimmed({ from, to }, radius + em * 0.3),
    dot.isLost ? Math.min(progress, 0.5) : progress,
  );
  const r = em * 0.3;
  context.globalAlpha = progress > 0.8 ? (1 - progress) * 5 : 1;
  context.fillStyle = context.strokeStyle = colour;
  context.lineWidth = em * 0.14;
  context.beginPath();
  if (dot.isLost && progress >= 0.5) {
    traceCross(context, x, y, r);
    context.stroke();
  } else {
    signOf(context, dot.op, x, y, r);
    context.fill();
  }
  context.globalAlpha = 1;
}

/** The same signs as on the timeline: PUT ▲, GET ●, DELETE ▼, membership ■, others ◆. */
function signOf(context: CanvasRenderingContext2D, op: EventOperation, x: number, y: number, r: number) {
  if (op === "get") {
    context.arc(x, y, r, 0, 2 * Math.PI);
  } else if (op === "membership") {
    context.rect(x - r * 0.85, y - r * 0.85, r * 1.7, r * 1.7);
  } else if (op === "put" || op === "delete") {
    const tip = op === "put" ? -r * 1.2 : r * 1.2;
    context.moveTo(x, y + tip);
    context.lineTo(x + r * 1.1, y - tip * 0.7);
    context.lineTo(x - r * 1.1, y - tip * 0.7);
    context.closePath();
  } else {
    context.moveTo(x, y - r);
    context.lineTo(x + r, y);
    context.lineTo(x, y + r);
    context.lineTo(x - r, y);
    context.closePath();
  }
}
