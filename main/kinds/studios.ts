/** What kinds of node run in a lab beside its cluster: the jobs of the place Algorithm, and the measurement of the store's speed. */
import type { StudioTools } from "../lab/studio.ts";
import { Algorithms } from "./algorithm/studio.ts";
import { Speeds } from "./store/studio.ts";

export function kindStudios(
  tools: StudioTools,
  options: { readonly version: string; readonly workerEntry: string },
) {
  const speeds = new Speeds(tools, options.workerEntry);
  const algorithms = new Algorithms(tools, options.version);
  return {
    state: () => ({
      ...(speeds.state !== null && { speed: speeds.state }),
      ...(algorithms.state !== undefined && { algorithm: algorithms.state }),
    }),
    handlers: { ...algorithms.handlers, ...speeds.handlers },
    async close(): Promise<void> {
      algorithms.close();
      await speeds.cancel();
    },
  };
}
