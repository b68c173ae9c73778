import { expect, it } from "vitest";
import { curlLine } from "../../../renderer/inspector/curl-line.ts";

it("uses the scheme of a joined cluster, and the route that needs no token", () => {
  expect(curlLine("127.0.0.1:8081")).toBe("curl http://127.0.0.1:8081/api/v1/health");
  expect(curlLine("db-2:8081", ["db-1:8081"])).toBe("curl http://db-2:8081/readyz");
  expect(curlLine("db-2:8081", ["db-1:8081", "https://db-3:8081"])).toBe("curl https://db-2:8081/readyz");
});

it("quotes the brackets of IPv6", () => {
  expect(curlLine("[::1]:8081")).toBe('curl -g "http://[::1]:8081/api/v1/health"');
});

it.each(["", "node-1", "a b:1", "$HOME:1", "a:1;b", 'a":1', "a:1\nb"])("has no command for %j", (address) => {
  expect(curlLine(address, [])).toBeNull();
});
