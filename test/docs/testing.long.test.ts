/** In CI, the test of the package runs the same examples in `node:test`. */
import { it } from "vitest";
import { isServerMissing } from "../installed.ts";
import { expectExamplesToPass } from "../main/library/test/examples.ts";
import { Project } from "../main/library/test/project.ts";

it.skipIf(isServerMissing("etcd"))("the tests of docs/own-workloads.md pass in vitest", () =>
  expectExamplesToPass(new Project(), "vitest's forks"),
);
