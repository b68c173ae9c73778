// What the build knows, and writes into the site (main/site/plugins.ts).

declare module "virtual:site" {
  export const version: string;
  /** The files of assets/scenarios. Their paths are only their names. */
  export const scenarios: readonly import("../../shared/contract/studio.ts").ScenarioInfo[];
}

declare module "virtual:site/texts" {
  /** By the id of the scenario. */
  export const texts: Readonly<Record<string, string>>;
}

declare module "virtual:site/recordings" {
  /** The files of the lessons' recordings in base64, by the id of their scenario. */
  export const recordings: Readonly<Record<string, string>>;
}

declare module "virtual:site/worker" {
  /** The script of kinds/algorithm/site/worker.ts. */
  export const code: string;
}
