/** Clojure reads exported histories as Knossos's command line does. Needs `clojure` (Debian: clojure). */
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { ednOps, exported, runOf, scenarioText, stormText } from "./jepsen.ts";

/** Prints each text as the codes of its characters, so that no escape is read twice in the same wrong way. */
const program = `
(require 'clojure.edn)
(let [plain (fn plain [x]
              (cond (nil? x) "null"
                    (string? x) (str "[" (apply str (interpose "," (map int x))) "]")
                    (vector? x) (str "[" (apply str (interpose "," (map plain x))) "]")))
      in (java.io.PushbackReader. (java.io.InputStreamReader. System/in "UTF-8"))]
  (doseq [op (take-while some? (repeatedly #(clojure.edn/read {:eof nil} in)))]
    (assert (every? keyword? (concat (keys op) [(:type op) (:f op)])))
    (assert (every? #(instance? Long %) [(:index op) (:time op)]))
    (assert (or (integer? (:process op)) (= :nemesis (:process op))))
    (println (:index op) (:time op) (name (:type op)) (name (:f op)) (plain (:value op)))))`;

const plain = (value: unknown): unknown =>
  typeof value === "string"
    ? Array.from({ length: value.length }, (_, at) => value.charCodeAt(at))
    : Array.isArray(value)
      ? value.map(plain)
      : value;

const oddValues = String.raw`
name: odd values
cluster: { nodes: [A, B, C] }
steps:
  - do: { put: { node: A, key: "a\\b;#_", value: "\"\\\n\t\b\f\u0001\u2028 / 😀 Łódź" } }
  - do: { get: { node: B, key: "a\\b;#_" } }
`;

it.each([
  ["odd keys", scenarioText("test/samples/odd-keys.yaml")],
  ["odd values", oddValues],
  ["a storm", stormText("eventual")],
  ["a storm with Raft", stormText("strong")],
])("Clojure reads the histories of %s", (_, scenario) => {
  const { events } = runOf(scenario);
  const input = exported("edn", events).text + exported("knossos", events).text;
  const lines = execFileSync("clojure", ["-e", program], { input, encoding: "utf8" }).trimEnd().split("\n");
  expect(lines).toEqual(
    ednOps(input).map(
      ({ index, time, type, f, value }) => `${index} ${time} ${type} ${f} ${JSON.stringify(plain(value))}`,
    ),
  );
});
