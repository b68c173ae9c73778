/** The metrics that every kind of node has. Those of the process have the names that Prometheus' own clients give them. */
import { latencyBounds } from "../storage/clocks/measured.ts";
import type { NodeParts } from "./adapter.ts";
import { send } from "./http/http.ts";
import {
  counter,
  gauge,
  histogram,
  histogramSamples,
  LatencyHistogram,
  type Metric,
  renderMetrics,
} from "./http/metrics.ts";
import type { Routes } from "./http/router.ts";
import type { NodeStorage } from "./node-storage.ts";

const sampleEveryMs = 100;

/** How much later than planned a timer runs. Every request that arrives meanwhile waits as long. */
const eventLoopDelay = new LatencyHistogram();
let sampler: NodeJS.Timeout | undefined;

function sampleEventLoop(): void {
  let last = performance.now();
  sampler ??= setInterval(() => {
    const at = performance.now();
    eventLoopDelay.observe(Math.max(0, at - last - sampleEveryMs) / 1_000);
    last = at;
  }, sampleEveryMs).unref();
}

/** `/metrics`, with those of the process after the given ones. */
export function metricsRoute(metrics: () => readonly Metric[]): Routes {
  sampleEventLoop();
  const text = () => renderMetrics([...metrics(), ...processMetrics()]);
  return {
    "/metrics": {
      GET: [
        "read",
        (_query, _request, response) =>
          send(response, 200, "text/plain; version=0.0.4; charset=utf-8", text()),
      ],
    },
  };
}

export const readyMetric = (isReady: boolean): Metric =>
  gauge("lightcone_ready", "1 while /readyz returns 200, else 0.", Number(isReady));

export const flushMetric = ({ host }: Pick<NodeParts, "host">): Metric =>
  histogram(
    "lightcone_flush_duration_seconds",
    "Time from the start of a commit until it was flushed to the disk.",
    host.flushTimes.samples({}),
  );

function processMetrics(): Metric[] {
  const { rss, heapUsed, heapTotal, external } = process.memoryUsage();
  const { user, system } = process.cpuUsage();
  return [
    histogram(
      "lightcone_event_loop_delay_seconds",
      "Event loop lag, sampled ten times a second.",
      eventLoopDelay.samples({}),
    ),
    gauge("process_resident_memory_bytes", "Resident memory of the process.", rss),
    counter("process_cpu_seconds_total", "CPU time in user and system mode.", (user + system) / 1e6),
    gauge("process_start_time_seconds", "Start of the process, since 1970.", performance.timeOrigin / 1_000),
    gauge("nodejs_heap_size_used_bytes", "Used part of the heap, garbage included.", heapUsed),
    gauge("nodejs_heap_size_total_bytes", "Memory that the heap has taken.", heapTotal),
    gauge("nodejs_external_memory_bytes", "Buffers and other memory outside of the heap.", external),
  ];
}

/** Metrics of the store of a node's vector clock. */
export function clockMetrics({ store, clocks }: NodeStorage): Metric[] {
  const measures = Object.entries((clocks ?? store.clocks).measures);
  return [
    histogram(
      "lightcone_clock_store_seconds",
      "Time that each operation of the clock store took.",
      measures.flatMap(([operation, { latencies, seconds }]) =>
        histogramSamples({ operation }, latencyBounds, latencies, seconds),
      ),
    ),
    counter(
      "lightcone_clock_store_errors_total",
      "Operations of the clock store that failed.",
      measures.map(([operation, { errors }]) => ({ labels: { operation }, value: errors })),
    ),
    counter(
      "lightcone_clock_store_retries_total",
      "Operations of the clock store that were tried again.",
      clocks?.retries() ?? 0,
    ),
  ];
}
