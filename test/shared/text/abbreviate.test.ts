import { expect, test } from "vitest";
import { abbreviateAll } from "../../../shared/text/abbreviate.ts";

const short = (texts: readonly string[], most: number): string[] => [...abbreviateAll(texts, most).values()];

test("a text that is like no other loses its end", () => {
  expect(short(["milk", "strawberries", "milk"], 7)).toEqual(["milk", "strawb…"]);
});

test("texts that begin alike keep the part that differs", () => {
  expect(short(["seat:12A", "seat:12B"], 7)).toEqual(["…12A", "…12B"]);
});

test("different texts stay different, however little room there is", () => {
  const texts = Array.from({ length: 64 }, (_, n) => n.toString(2).replaceAll(/./g, "aaaaaa$&"));
  expect(new Set(short([...texts, "aaaa…", "aaaaaa"], 5)).size).toBe(66);
});

test("the common beginning goes before the word that differs is cut", () => {
  const orders = ["paid", "packed", "cancelled"].map((status) =>
    JSON.stringify({ customer: 8812, total: 4990, status }),
  );
  expect(short(orders, 18)).toEqual(["…paid…", "…packed…", "…cancelled…"]);
  expect(short(orders, 7)).toEqual(["…paid…", "…packe…", "…cance…"]);
});

test("a first word that is too long keeps its part before a hyphen", () => {
  const hosts = ["checkout-service.example.org/east", "checkout-service.example.org/west"];
  expect(short(hosts, 16)).toEqual(["checkout…east", "checkout…west"]);
});
