/** Which nodes of a system have ports and clients. */
import { expect, it } from "vitest";
import { parseSystem } from "../../../../shared/kinds/system/parse.ts";
import { portsToldTo } from "../../../../shared/kinds/system/process-roles.ts";
import { infoOf } from "../../../../shared/kinds/system/settings.ts";
import { clientNodesOf } from "../../../../shared/kinds/system/traits.ts";

/** Its node and its port have one name. */
const redis =
  '{ name: r, nodes: [redis], ports: { redis: {} }, processes: { r: { run: [r, "{redis.listen}"] } } }';

function systemWith(worker: string, include = "include: { cache: { system: redis } }") {
  const text = `name: jobs
nodes: [api, worker]
ports: { http: {} }
${include}
processes:
  api: { only: [first], run: [api, "{http.listen}"] }
  worker: { except: [first], ${worker} }`;
  return parseSystem(text, "a.yaml", undefined, () => ({
    path: "/r.yaml",
    system: parseSystem(redis, "r.yaml"),
  }));
}

it.each([
  ['run: [w, "{cache.redis.advertise}", "{cache.redis.redis.advertise}"]', [], ["A"]],
  ['run: [w, "{http.listen}"]', ["http"], ["A", "B"]],
  ['run: [w, "{http.listen}"], listens: []', ["http"], ["A"]],
  ['run: [w, "{http.listen}"], clients: false', ["http"], ["A"]],
  ["run: [w], clients: true", [], ["A", "B"]],
])("a process with %s is told %j, and the clients are at %j", (worker, ports, clients) => {
  const system = systemWith(worker);
  expect(portsToldTo(system, "worker")).toEqual(ports);
  expect(clientNodesOf(infoOf(system), ["A", "B", "redis"])).toEqual(clients);
});

it("does not take a worker for the first node while that is down", () => {
  expect(clientNodesOf(infoOf(systemWith("run: [w]")), ["B"], "A")).toEqual([]);
});

it("keeps the clients of a node without a port in a cluster of servers", () => {
  expect(clientNodesOf(infoOf(systemWith("run: [w]", "")), ["A", "B"])).toEqual(["A", "B"]);
});
