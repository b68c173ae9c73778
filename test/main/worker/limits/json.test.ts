/** The limits of a client's JSON, without a node. */
import { expect, it } from "vitest";
import { z } from "zod";
import { parseDataRequest } from "../../../../main/kinds/store/worker/data-request.ts";
import { Tokens } from "../../../../main/kinds/store/worker/tokens.ts";
import { decodeJson } from "../../../../main/worker/http/body.ts";
import type { RequestHead } from "../../../../main/worker/http/http.ts";
import { mebibyte } from "../../../../main/worker/limits/heap.ts";
import { untilFirstError } from "../../../../shared/text/list-schema.ts";

const head = { method: "PUT", headers: {} } as RequestHead;
const tokens = new Tokens("test", "secret");
const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
const decode = (text: string, length = mebibyte + 1): unknown =>
  decodeJson(Buffer.from(text.padEnd(length)), "Not JSON.", { depthMax: 3, containersMax: 5 });

it("refuses a long body that is too deep", () => {
  expect(decode('[{"a":[]}]')).toEqual([{ a: [] }]);
  expect(() => decode('[{"a":[{}]}]')).toThrow("nested more than 3 levels deep");
});

it("refuses a long body with too many arrays and objects", () => {
  expect(decode("[{},[],{},[]]")).toHaveLength(4);
  expect(() => decode("[{},[],{},[],{}]")).toThrow("more than 5 arrays and objects");
});

it("accepts any shape up to 1 MiB", () => {
  expect(decode(nested(20), mebibyte)).toHaveLength(1);
});

it("ignores brackets in strings, whatever is escaped there", () => {
  const texts = ["[[[[", '"{{{{', "\\", "[[[[", '\\"[[[['];
  expect(decode(JSON.stringify(texts))).toEqual(texts);
  expect(() => decode(JSON.stringify(["]]\\", [[[]]]]))).toThrow("levels deep");
  expect(() => decode('"[[[[')).toThrow(/^Not JSON/);
});

it("does not parse a causal session beyond the limits", () => {
  const json = `{"v":1,"cluster":"other","session":${nested(20_000)}}`.padEnd(mebibyte + 1);
  expect(() => tokens.readSession(Buffer.from(json).toString("base64url"))).toThrow("This is not a session");
});

it("does not enumerate a condition that is not an object", () => {
  let enumerations = 0;
  const ownKeys = (list: number[]): (string | symbol)[] => {
    enumerations += 1;
    return Reflect.ownKeys(list);
  };
  const body = { value: "x", if: new Proxy([0], { ownKeys }) };
  const defaults = { tokens, replicas: 1, isStrong: () => true };
  expect(() => parseDataRequest({ path: "/api/v1/data/a", query: "" }, head, body, defaults)).toThrow(
    '"if" must be like',
  );
  expect(enumerations).toBe(0);
});

it("describes only the first wrong element of a long list", () => {
  const schema = untilFirstError(z.array(z.number()));
  const numbers = Array.from({ length: 200 }, (_, index) => index);
  expect(schema.parse(numbers)).toEqual(numbers);
  expect(schema.safeParse([...numbers, "a", "b"]).error?.issues).toMatchObject([{ path: [200] }]);
});
