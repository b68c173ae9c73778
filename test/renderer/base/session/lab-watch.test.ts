import { expect, it, onTestFinished, vi } from "vitest";
import { watchLab } from "../../../../renderer/base/session/lab-watch.ts";
import { labStore } from "../../../../renderer/base/store.ts";
import { createFakeLab } from "../../fake-lab.ts";

const isFrozenAfter = async (ms: number) => {
  await vi.advanceTimersByTimeAsync(ms);
  return labStore.getState().isLabFrozen;
};

function watch(connected: "connecting" | "open") {
  vi.useFakeTimers();
  const fake = createFakeLab();
  labStore.setState({ connected });
  const stop = watchLab(fake.connection);
  onTestFinished(() => {
    stop();
    vi.useRealTimers();
    labStore.setState(labStore.getInitialState(), true);
  });
  return fake;
}

it("tells a frozen lab from a quiet one, and notices when it goes on", async () => {
  const fake = watch("open");
  expect(await isFrozenAfter(20_000)).toBe(false);
  const answer = Promise.withResolvers<unknown>();
  fake.answers["lab.state"] = () => answer.promise as never;
  expect(labStore.getState().isLabSilent).toBe(false);
  expect(await isFrozenAfter(2_500)).toBe(false);
  expect(labStore.getState().isLabSilent).toBe(true);
  expect(await isFrozenAfter(2_500)).toBe(true);
  answer.resolve(fake.state);
  expect(await isFrozenAfter(0)).toBe(false);
  expect(labStore.getState().isLabSilent).toBe(false);
});

it("notices a lab that has never answered, and leaves a lost connection to its own message", async () => {
  const fake = watch("connecting");
  fake.answers["lab.state"] = () => new Promise(() => undefined);
  expect(await isFrozenAfter(5_000)).toBe(true);
  labStore.setState({ connected: "lost" });
  expect(await isFrozenAfter(1_000)).toBe(false);
});
