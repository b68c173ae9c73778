import { describe, expect, it } from "vitest";
import { hostsNamedBy, isFrom, originForm, readAuthority, tidyPath } from "../../../main/http/addressed.ts";

it.each([
  ["localhost:8081", "localhost", 8081],
  ["LOCALHOST:8081", "localhost", 8081],
  ["localhost.:8081", "localhost", 8081],
  ["Node-1.Example.", "node-1.example", null],
  ["[::1]:80", "::1", 80],
  ["[FE80::1]", "fe80::1", null],
])("%s is %s at %s", (text, name, port) => {
  expect(readAuthority(text)).toEqual({ name, port });
});

it.each(["", "a b", "localhost@evil.example", "localhost:port", "localhost/", "[::1", "a:b:c"])(
  "%j names no host",
  (text) => expect(readAuthority(text)).toBeNull(),
);

describe("a page is from here", () => {
  it.each([
    ["http://localhost:8081", "localhost:8081"],
    ["http://localhost:8081", "LOCALHOST.:8081"],
    ["HTTP://LocalHost:8081", "localhost:8081"],
    ["http://localhost", "localhost:80"],
    ["https://node.example", "node.example"],
    ["https://node.example:443", "node.example"],
    ["http://[::1]:8081", "[::1]:8081"],
  ])("%s at %s", (origin, host) => expect(isFrom(origin, host)).toBe(true));

  it.each([
    ["http://evil.example", "localhost:8081"],
    ["http://localhost:8082", "localhost:8081"],
    ["http://localhost", "localhost:8081"],
    ["https://localhost", "localhost:80"],
    ["http://localhost.evil.example:8081", "localhost:8081"],
    ["http://localhost:8081.evil.example", "localhost:8081"],
    ["http://localhost:8081/", "localhost:8081"],
    ["http://localhost:8081@evil.example", "localhost:8081"],
    ["null", "localhost:8081"],
    ["null", "null"],
    ["", ""],
    ["file://", ""],
  ])("and not: %s at %s", (origin, host) => expect(isFrom(origin, host)).toBe(false));
});

const named = (url: string, host?: string) => hostsNamedBy({ url, headers: { host } });

it("a target with a host names it beside the header's", () => {
  expect(named("/a", "one")).toEqual(["one"]);
  expect(named("http://two:1/a", "one")).toEqual(["two:1", "one"]);
  expect(named("/a")).toEqual([]);
  expect(named("/http://two/", "one")).toEqual(["one"]);
});

it.each([
  ["/a?b", "/a?b"],
  ["http://localhost:1/a?b", "/a?b"],
  ["HTTP://localhost:1", "/"],
  ["http://localhost:1?b", "/?b"],
  ["*", "*"],
])("%s asks for %s", (url, form) => expect(originForm(url)).toBe(form));

it.each([
  ["/gossip/members/", "/gossip/members"],
  ["//gossip//members", "/gossip/members"],
  ["/%67ossip/m%65mbers", "/gossip/members"],
  ["/", "/"],
  ["//", "/"],
  ["/a%2Fb%2e%2E%20", "/a%2Fb%2e%2E%20"],
])("the path %s is %s", (path, tidied) => expect(tidyPath(path)).toBe(tidied));
