import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { eventually } from "../../eventually.ts";
import { temporaryDir } from "../lab/temporary.ts";

const module = new URL("../../../main/electron/start-afterwards.ts", import.meta.url).href;

it.runIf(process.platform === "linux")(
  "an AppImage starts after the application has ended, outside the old image",
  async () => {
    const folder = temporaryDir();
    const [image, told] = [join(folder, "My Lightcone.AppImage"), join(folder, "told")];
    writeFileSync(image, `#!/bin/sh\necho "$1|$2|$APPDIR|$PATH" > "${told}"\n`, { mode: 0o755 });
    const code = `const { startAfterwards } = await import("${module}");
    startAfterwards(process.env.APPIMAGE, ["--open=a b", "$HOME"], console.error);
    setTimeout(console.log, 200, "waits");
    process.stdin.resume();`;
    const application = spawn(process.execPath, ["--input-type=module", "-e", code], {
      stdio: ["pipe", "pipe", "inherit"],
      env: { APPIMAGE: image, APPDIR: "/tmp/.mount_old", PATH: "/tmp/.mount_old:/usr/bin" },
    });
    onTestFinished(() => void application.kill());
    await once(application.stdout, "data");
    expect(existsSync(told)).toBe(false);
    application.stdin.end();
    await eventually(() => expect(readFileSync(told, "utf8")).toBe("--open=a b|$HOME||/usr/bin\n"));
  },
);
