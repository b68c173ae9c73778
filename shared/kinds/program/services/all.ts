/** The four services that nodes can call by name. */
import { depthMax, inShort, isShallow, type Value } from "../../../checks/value.ts";
import type { Random } from "../../../random.ts";
import { listed } from "../../../text/listed.ts";
import { errorBody } from "../errors.ts";
import type { ServiceName } from "../settings.ts";
import type { Service } from "../types.ts";
import { effectOf, keyOf, keyValueRequests } from "./key-value.ts";
import { createLwwKv } from "./lww-kv.ts";
import { createSeqKv } from "./seq-kv.ts";

export const createServices = (random: Random): Record<ServiceName, Service> => ({
  "lin-kv": serving("lin-kv", keyValueRequests, createLinKv()),
  "seq-kv": serving("seq-kv", keyValueRequests, createSeqKv(random)),
  "lww-kv": serving("lww-kv", keyValueRequests, createLwwKv(random)),
  "lin-tso": serving("lin-tso", ["ts"], createLinTso()),
});

/** Passes on only the requests that the service understands. */
function serving(name: ServiceName, types: readonly string[], service: Service): Service {
  return (caller, body, now) => {
    const { type = null } = body;
    if (!isShallow(body)) {
      return errorBody("malformed-request", `the request is nested more than ${depthMax} levels deep`);
    }
    if (typeof type === "string" && types.includes(type)) return service(caller, body, now);
    // Some programs answer each unexpected message with an error. An error in return would never end.
    if (type === "error" || "in_reply_to" in body) return null;
    return errorBody("not-supported", `${name} supports ${listed(types)}, not ${inShort(type)}`);
  };
}

function createLinKv(): Service {
  const values = new Map<string, Value>();
  return (_, body) => {
    const key = keyOf(body);
    const { reply, written } = effectOf(body, values.get(key));
    if (written !== undefined) values.set(key, written);
    return reply;
  };
}

function createLinTso(): Service {
  let next = 0;
  return () => ({ type: "ts_ok", ts: next++ });
}
