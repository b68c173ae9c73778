/** `lightcone new system` and `lightcone validate`, by the commands that are printed with the example. */
import { expect, it } from "vitest";
import { studentFolder } from "../../kinds/program/cli/student.ts";

it("the example is sound, shows a stale read, and is never overwritten", { timeout: 120_000 }, () => {
  const { shell, change } = studentFolder();
  const [validate, run] = shell("lightcone new system 'my shop'").stdout.match(/lightcone .*?(?= +#)/g)!;
  const sound = shell(validate);
  expect(sound).toMatchObject({ status: 0, stdout: expect.stringContaining("--peer=127.0.0.1:20310") });
  expect(sound.stdout).not.toContain("Warning");
  expect(shell(`${run!} --out run`)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('a read found "red"'),
  });

  change("my shop/system.yaml", "{here}/server.mjs", "server.mjs");
  expect(shell("lightcone new system 'my shop'")).toMatchObject({ status: 2, stdout: "" });
  expect(shell(validate)).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/system\.yaml:27: .* write "\{here\}\/server\.mjs"\.\n$/),
  });
});
