/** An algorithm in the lab over real processes. Its nodes load a copy of a user's file, and the lab watches its properties. */
import { kindSettingsFor } from "../../../shared/kinds/labs.ts";
import { isAlgorithmFile } from "../../../shared/text/code-file.ts";
import type { KindHost } from "../../lab/kind-host.ts";
import { WorkerBackend } from "../../lab/processes/worker-backend.ts";
import { copyPathOf, deleteCopy, describeNamed, settingsOfCopy, writeCopy } from "./lab/code.ts";
import { PropertyWatch } from "./lab/property-watch.ts";
import { algorithmOf } from "../../../shared/kinds/algorithm/lab/lab.ts";

export const algorithmHost: KindHost = {
  backend: (settings, from) => new WorkerBackend(settings, from),

  check(params) {
    if (!isAlgorithmFile(params.kind)) kindSettingsFor(params);
  },
  async newSettings(params) {
    const named = await describeNamed(params);
    if (named === undefined) return { settings: kindSettingsFor(params) };
    return {
      settings: kindSettingsFor({ ...params, kind: named.source.file }, { algorithm: named.info }),
      copyCode: (folder) => ({ code: writeCopy(folder, named.source) }),
    };
  },
  resume: (folder, { kind }) => settingsOfCopy(folder, kind),

  copyIn: (folder, { kind }) => copyPathOf(folder, kind),
  deleteCopy: (folder, { kind }) => deleteCopy(folder, kind),

  watch(settings, cluster) {
    if (algorithmOf(settings)!.always.length === 0) return undefined;
    const nodes = cluster.supervisor.all().map(({ id }) => id);
    return new PropertyWatch(settings.code?.source ?? settings.kind!, nodes, cluster);
  },
};
