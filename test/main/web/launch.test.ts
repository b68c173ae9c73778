/** A launch address gives the token to the user's browser, and to nobody else. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { startWebHost, type WebHost } from "../../../main/web/host.ts";
import { launchAddress } from "../../../main/web/launch.ts";
import { isOwnConnection } from "../../../main/web/own-connection.ts";
import { addressShowing } from "../../../main/web/running.ts";
import { isMissing } from "../../installed.ts";
import { testLab } from "../../shared/contract/test-lab.ts";
import { skipped } from "../../skipped.ts";
import { launched } from "./launched.ts";
import { makeRendererDir, type RendererDir } from "./renderer-dir.ts";

let files: RendererDir;
let host: WebHost;
beforeAll(async () => {
  files = makeRendererDir();
  host = await startWebHost({ lab: testLab(), port: 0, rendererDir: files.path });
});
afterAll(() => host.close().then(() => files.remove()));

it("has no token, and leads once to the lab's address with its sessions", async () => {
  const address = addressShowing(host.url, [{ id: "/a b/ü&#.lightcone" }, { id: "second" }]);
  const launch = launchAddress(address);
  expect(launch).not.toContain(host.url.split("#token=")[1]);
  expect((await fetch(launch, { method: "HEAD", redirect: "manual" })).headers.has("location")).toBe(false);
  const arrivals = await Promise.all([launched(launch), launched(launch)]);
  expect(arrivals.toSorted()).toEqual([address, "refused with 403"]);
});

it("is refused without a code, with that of another lab, when it is old, and with another time", async () => {
  const now = Date.now();
  const clock = vi.spyOn(Date, "now").mockReturnValue(now - 301_000);
  const old = launchAddress(host.url);
  clock.mockRestore();
  const wrong = [old.split("?")[0]!, launchAddress(`${host.url}x`), old, old.replace(/=\d+/u, `=${now}`)];
  for (const address of wrong) expect(await launched(address), address).toBe("refused with 403");
});

/** The process begins as root, because "nobody" may be unable to reach this Node.js. */
const runAs = (uid: number, code: string) =>
  promisify(execFile)(process.execPath, ["-e", `process.setuid(${uid}); ${code}`]);

const isRoot = process.platform === "linux" && process.getuid?.() === 0;

describe.skipIf(skipped(!isRoot, "the tests with a second user, which need root on Linux"))(
  "another user",
  () => {
    const nobody = 65_534;

    it("who is faster than the browser is refused, and does not use up the code", async () => {
      const launch = launchAddress(host.url);
      const open = `fetch("${launch}", { redirect: "manual" }).then((r) => console.log("%s", r.status + " " + r.headers.get("location")))`;
      expect((await runAs(nobody, open)).stdout).toBe("403 null\n");
      expect(await launched(launch)).toBe(host.url);
    });

    for (const platform of ["linux", "darwin"])
      it.skipIf(platform === "darwin" && isMissing("lsof"))(
        `is told from the own user as on ${platform}`,
        async () => {
          const server = createServer({ allowHalfOpen: true }).listen(0, "127.0.0.1");
          onTestFinished(() => void server.close());
          await once(server, "listening");
          const { port } = server.address() as AddressInfo;
          const found = [];
          for (const uid of [0, nobody]) {
            const ended = runAs(uid, `net.connect(${port}, "127.0.0.1").on("data", () => process.exit())`);
            const [socket] = (await once(server, "connection")) as [Socket];
            found.push(await isOwnConnection(socket, platform));
            socket.write("end");
            await ended;
            // A socket that its process has left belongs to nobody.
            found.push(await isOwnConnection(socket, platform));
            socket.destroy();
          }
          expect(found).toEqual([true, false, false, false]);
        },
      );
  },
);
