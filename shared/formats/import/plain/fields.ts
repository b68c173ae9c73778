/** Finds the time, the process, the request and the words of a log line among its fields, under the names that loggers use. */
import { Cache } from "../../../memoise.ts";
import { isRecord } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";

/** Names in lower case and without separators. The earlier name of a role wins. */
const namesOf = {
  time: "at timestamp time ts datetime asctime eventtime timemillis realtimetimestamp t date",
  text: "msg message event name text body description log m mt fieldsmessage",
  node: "node nodeid",
  service:
    "service servicename svc app appname application resourceservicename syslogidentifier container containername kubernetescontainername process",
  instance: "instance instanceid serviceinstanceid replica pod podname kubernetespodname hostname host",
  pid: "pid processid processpid",
  level: "level lvl severity severitytext levelname loglevel",
  request:
    "traceid oteltraceid trace traceparent correlationid xcorrelationid corrid cid requestid xrequestid reqid rid request req",
  clock: "clock vectorclock vclock vc vector",
};

export type Role = keyof typeof namesOf;

const known = new Map(
  Object.entries(namesOf).flatMap(([role, names]) =>
    names.split(" ").map((name, rank) => [name, { role: role as Role, rank }] as const),
  ),
);
const unknown = { role: undefined, rank: 0 };
const plain = (name: string) => name.toLowerCase().replaceAll(/[_.@-]/g, "");
const meanings = new Cache<{ readonly role: Role | undefined; readonly rank: number }>(10_000);

/** The id of a request counts in any group of fields, as in `http.request_id`. */
const meaningOf = (path: string) =>
  meanings.of(path, () => {
    const last = known.get(plain(path.slice(path.lastIndexOf(".") + 1)));
    return known.get(plain(path)) ?? (last?.role === "request" && /id$/i.test(path) ? last : unknown);
  });

export const roleOf = (name: string): Role | undefined => meaningOf(name).role;

export interface Field {
  /** With dots, if it is inside of another. */
  readonly name: string;
  readonly value: Json;
  readonly rank: number;
}

const depthMax = 3;

/** The fields of each role, the best first. Except for a clock, each is a text or a number. */
export function rolesIn(fields: Detail): Partial<Record<Role, Field[]>> {
  const found: Partial<Record<Role, Field[]>> = {};
  const search = (group: Detail, prefix: string, depth: number) => {
    for (const [own, value] of Object.entries(group)) {
      const name = prefix + own;
      const { role, rank } = meaningOf(name);
      const isScalar = typeof value === "number" || (typeof value === "string" && value.trim() !== "");
      if (role !== undefined && (role === "clock" ? value !== null : isScalar))
        (found[role] ??= []).push({ name, value, rank });
      else if (isRecord(value) && depth < depthMax) search(value, `${name}.`, depth + 1);
    }
  };
  search(fields, "", 1);
  for (const each of Object.values(found)) each.sort((a, b) => a.rank - b.rank);
  return found;
}

export const textOf = ({ value }: Field): string =>
  typeof value === "object" ? JSON.stringify(value) : String(value).trim();

/** What loggers write for a value that they do not have. */
export const isNothing = (written: string): boolean =>
  /^(|-+|[0-]+|null|<?nil>?|none|n\/a|undefined|unknown|false)$/i.test(written);

/** Null for a text that is not an id, such as the method and path of a request. */
export function requestIdOf(written: string): string | null {
  const id = /^\d\d-([\da-f]{32})-[\da-f]{16}-\d\d$/.exec(written)?.[1] ?? written;
  const isId = /^[\p{L}\d][\p{L}\w.:=+/@#-]{0,199}$/u.test(id) && !/^(GET|POST|PUT|DELETE|true)$/.test(id);
  return isId && (id === "0" || !isNothing(id)) ? id : null;
}
