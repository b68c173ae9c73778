/**
 * Tells from the resources of spans which processes there are.
 *
 * Two resources of a service are different processes if they differ in an attribute that names a process or its place.
 * A resource that only lacks such attributes belongs to the process that it fits, if there is exactly one.
 */
import type { Detail } from "../../../events/event.ts";
import type { Span } from "./span.ts";

/** The attributes that tell processes apart, under the names that SDKs use. The best for naming a lane come first. */
const markNames = {
  namespace: ["service.namespace"],
  environment: ["deployment.environment.name", "deployment.environment"],
  cluster: ["k8s.cluster.name"],
  podNamespace: ["k8s.namespace.name"],
  instance: ["service.instance.id"],
  pod: ["k8s.pod.name"],
  host: ["host.name", "hostname", "host.hostname", "net.host.name"],
  ip: ["ip", "ipv4", "k8s.pod.ip", "net.host.ip", "host.ip"],
  ipv6: ["ipv6"],
  port: ["port"],
  containerName: ["k8s.container.name", "container.name"],
  pid: ["process.pid"],
  version: ["service.version"],
  container: ["container.id"],
  podId: ["k8s.pod.uid"],
  hostId: ["host.id"],
  function: ["faas.instance"],
  task: ["aws.ecs.task.arn"],
  client: ["client-uuid"],
} as const;

export type ProcessAttribute = keyof typeof markNames;
type Marks = Partial<Record<ProcessAttribute, string>>;
export const marks = Object.keys(markNames) as ProcessAttribute[];

/** Marks that only one process has. */
const unique: readonly ProcessAttribute[] = ["instance", "container", "function", "client"];
/** Marks that say where a process runs. Replicas often agree in all others, even in their pid. */
const placing: readonly ProcessAttribute[] = [
  ...unique,
  "pod",
  "podId",
  "host",
  "hostId",
  "ip",
  "ipv6",
  "task",
];

export interface Process {
  readonly service: string;
  readonly marks: Marks;
}

/** What the resource of a span says about its process. Equal identities are one object. */
export interface Identity extends Process {
  /** Null if it fits several processes. */
  process: Process | null;
  /** False if another replica could have the same identity. */
  isSure: boolean;
}

export const identifying = (resource: Detail): Detail =>
  Object.fromEntries(
    ["service.name", ...Object.values(markNames).flat()].flatMap((name) =>
      resource[name] === undefined ? [] : [[name, resource[name]]],
    ),
  );

export const mayBeSame = (a: Process, b: Process): boolean =>
  a === b ||
  (a.service === b.service &&
    marks.every((mark) => a.marks[mark] === undefined || (b.marks[mark] ?? a.marks[mark]) === a.marks[mark]));

/** The identity of each span. */
export function identitiesOf(spans: readonly Span[]): Identity[] {
  const known = new Map<string, Identity>();
  const [ofServers, ofOthers] = [new Map<Detail, Identity>(), new Map<Detail, Identity>()];
  const identities = spans.map(({ resource, kind }) => {
    const cache = kind === "server" ? ofServers : ofOthers;
    if (!cache.has(resource)) {
      const read = identityOf(resource, kind === "server");
      const key = JSON.stringify(read);
      if (!known.has(key)) known.set(key, read);
      cache.set(resource, known.get(key)!);
    }
    return cache.get(resource)!;
  });
  for (const ofService of Map.groupBy(known.values(), ({ service }) => service).values())
    findProcesses(ofService);
  return identities;
}

function identityOf(resource: Detail, isServer: boolean): Identity {
  const valueOf = (names: readonly string[]) =>
    names
      .map((name) => resource[name])
      .find(
        (value): value is string | number =>
          typeof value === "number" || (typeof value === "string" && value !== ""),
      )
      ?.toString();
  const found: Marks = {};
  for (const mark of marks) {
    const value = valueOf(markNames[mark]);
    // The port of a client is that of one connection.
    if (value !== undefined && (mark !== "port" || (isServer && value !== "0"))) found[mark] = value;
  }
  return {
    service: valueOf(["service.name"]) ?? "unknown_service",
    marks: found,
    process: null,
    isSure: false,
  };
}

/** Comparing takes quadratic time. Most of so many processes have to share a lane anyway. */
const comparedMax = 1_024;

const sizeOf = (process: Process) => Object.keys(process.marks).length;
const has = (process: Process, some: readonly ProcessAttribute[]) =>
  some.some((mark) => mark in process.marks);

function findProcesses(identities: Identity[]): void {
  const processes: Process[] = [];
  for (const identity of identities.sort((a, b) => sizeOf(b) - sizeOf(a))) {
    const fitting =
      identities.length > comparedMax ? [] : processes.filter((process) => fits(identity, process));
    if (fitting.length > 1) continue;
    if (fitting.length === 0) processes.push({ service: identity.service, marks: {} });
    identity.process = fitting[0] ?? processes.at(-1)!;
    Object.assign(identity.process.marks, identity.marks);
  }
  for (const identity of identities) {
    const { process, marks: own } = identity;
    const isWhole =
      process !== null && marks.every((mark) => mark === "port" || own[mark] === process.marks[mark]);
    identity.isSure = process !== null && has(identity, isWhole ? placing : unique);
  }
}

/** A resource with only a pod and one with only a host do not contradict each other, but nothing joins them either. */
const fits = (identity: Identity, process: Process): boolean =>
  mayBeSame(identity, process) &&
  (!has(identity, placing) || placing.some((mark) => mark in identity.marks && mark in process.marks));
