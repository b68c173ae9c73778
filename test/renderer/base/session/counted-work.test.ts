import { expect, it } from "vitest";
import { withCountedWork } from "../../../../renderer/base/session/counted-work.ts";
import { useWorking } from "../../../../renderer/base/working.ts";
import { createFakeLab } from "../../fake-lab.ts";

it("counts a command as work until it fails, and a poll never", async () => {
  const fake = createFakeLab();
  const answer = Promise.withResolvers<never>();
  fake.answers["cluster.list"] = fake.answers["lab.state"] = () => answer.promise;
  const lab = withCountedWork(fake.connection);
  const poll = lab.call("lab.state", {});
  expect(useWorking.getState().tasks).toHaveLength(0);
  const listing = lab.call("cluster.list", {});
  expect(useWorking.getState().tasks).toHaveLength(1);
  answer.reject(new Error("refused"));
  await Promise.all([poll, listing].map((call) => expect(call).rejects.toThrow("refused")));
  expect(useWorking.getState().tasks).toHaveLength(0);
});
