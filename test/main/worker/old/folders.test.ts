/** The folders of the releases whose programs are kept here. ./folders.long.test.ts has the others. */
import { afterEach, beforeEach, describe, it } from "vitest";
import { TestCluster } from "../cluster.ts";
import { expectFolderOpensWhole, storageKinds } from "./folders.ts";
import {
  previousRelease,
  release,
  releaseWithCleanup,
  releaseWithoutCleanup,
  releaseWithPurgeHistory,
  unpackRelease,
} from "./release.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

describe.each([release, previousRelease, releaseWithoutCleanup, releaseWithCleanup, releaseWithPurgeHistory])(
  "a folder of %s",
  (commit) => {
    it.each(storageKinds)("opens whole with %s", async (storage) => {
      const entry = unpackRelease(cluster.root, commit);
      await expectFolderOpensWhole(cluster, { entry, commit }, storage);
    });
  },
);
