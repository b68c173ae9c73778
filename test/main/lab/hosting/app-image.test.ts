/** What the user's programs and servers inherit from an AppImage. */
import { text } from "node:stream/consumers";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { type Spawned, Workplace } from "../../../../main/lab/hosting/workplace.ts";

afterEach(() => vi.unstubAllEnvs());

/** As the start script of electron-builder sets them. */
const image = "/tmp/.mount_Light1";
const inImage = {
  APPDIR: image,
  APPIMAGE: "/home/ann/Lightcone.AppImage",
  ARGV0: "./Lightcone.AppImage",
  PATH: `${image}:${image}/usr/sbin:${image}0/bin:/usr/bin`,
  LD_LIBRARY_PATH: `${image}/usr/lib`,
};

function variablesOfChild(env: Readonly<Record<string, string>>): Promise<string> {
  for (const [name, value] of Object.entries(inImage)) vi.stubEnv(name, value);
  const workplace = new Workplace("test");
  onTestFinished(() => workplace.close());
  const command = ["sh", "-c", 'echo "$PATH ${LD_LIBRARY_PATH-none} ${ARGV0-none}"'];
  return text((workplace.spawn(command, { cwd: "/", env, account: null, isBrief: true }) as Spawned).stdout);
}

describe.runIf(process.platform === "linux")("in an AppImage", () => {
  it("a program gets none of the image's folders", async () => {
    expect(await variablesOfChild({})).toBe(`${image}0/bin:/usr/bin none none\n`);
  });

  it("the application's own binary keeps its libraries", async () => {
    expect(await variablesOfChild({ ELECTRON_RUN_AS_NODE: "1" })).toContain(` ${image}/usr/lib `);
  });
});
