/** The folders of the releases that run from their sources, which needs the history of the repository. */
import { afterEach, beforeEach, describe, it } from "vitest";
import { TestCluster } from "../cluster.ts";
import { expectFolderOpensWhole, storageKinds } from "./folders.ts";
import { checkOutRelease, firstRelease } from "./release.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

describe.each([firstRelease, "65086ae1"])("a folder of %s", (commit) => {
  it.each(storageKinds)("opens whole with %s", async (storage) => {
    const entry = checkOutRelease(cluster.root, commit);
    await expectFolderOpensWhole(cluster, { entry, commit }, storage);
  });
});
