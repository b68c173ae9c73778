/** A container's startup, liveness and readiness probes, with their periods, time-outs and thresholds. */
import http from "node:http";
import https from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import type { PodContainer, Probe } from "./objects.ts";

export interface ProbeListener {
  readonly onReady: (isReady: boolean) => void;
  /** The startup or the liveness probe has failed too often. */
  readonly onDead: () => void;
}

function passes({ httpGet, timeoutSeconds }: Probe, { ports }: PodContainer, host: string): Promise<boolean> {
  const port = ports?.find(({ name }) => name === httpGet.port)?.containerPort ?? httpGet.port;
  const signal = AbortSignal.timeout(timeoutSeconds * 1_000);
  // A kubelet does not check certificates either.
  const options = { host, port, path: httpGet.path, signal, agent: false, rejectUnauthorized: false };
  return new Promise((resolve) => {
    const sent = (httpGet.scheme === "HTTPS" ? https : http).get(options, (response) => {
      resolve(response.statusCode! < 400);
      response.on("error", () => undefined).resume();
    });
    sent.on("error", () => resolve(false));
  });
}

/** Probes until `signal` is aborted. */
export async function runProbes(
  container: PodContainer,
  host: string,
  listener: ProbeListener,
  signal: AbortSignal,
): Promise<void> {
  /** Yields true at each success, and false at each failure from the threshold on. */
  async function* verdicts(probe: Probe): AsyncGenerator<boolean> {
    await sleep((probe.initialDelaySeconds ?? 0) * 1_000, undefined, { ref: false });
    for (
      let failures = 0;
      !signal.aborted;
      await sleep(probe.periodSeconds * 1_000, undefined, { ref: false })
    ) {
      failures = (await passes(probe, container, host)) ? 0 : failures + 1;
      if (!signal.aborted && (failures === 0 || failures >= probe.failureThreshold)) yield failures === 0;
    }
  }
  const { startupProbe, livenessProbe, readinessProbe } = container;
  if (startupProbe !== undefined) {
    const first = await verdicts(startupProbe).next();
    if (first.done) return;
    if (!first.value) return listener.onDead();
  }
  const watchLiveness = async () => {
    if (livenessProbe === undefined) return;
    for await (const isAlive of verdicts(livenessProbe)) if (!isAlive) return listener.onDead();
  };
  const watchReadiness = async () => {
    if (readinessProbe === undefined) return listener.onReady(true);
    for await (const isReady of verdicts(readinessProbe)) listener.onReady(isReady);
  };
  await Promise.all([watchLiveness(), watchReadiness()]);
}
