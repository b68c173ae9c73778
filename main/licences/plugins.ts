/** The steps of a build that put the licences beside its files. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plugin, Rolldown } from "vite";
import { licenceList } from "./list.ts";

/** The ids of all modules of a build. A module may hold the text of another build. */
export const modulesOf = (context: Rolldown.PluginContext): string[] =>
  [...context.getModuleIds()].flatMap((id) => [
    id,
    ...((context.getModuleInfo(id)?.meta["bundled"] as string[] | undefined) ?? []),
  ]);

/**
 * Lists the licences of what a build bundles or copies. A step that copies a file must come before this one, and name
 * the file as its `originalFileName`. `root` is the folder of the checkout.
 */
export const thirdPartyLicences = (root: string): Plugin => ({
  name: "third-party-licences",
  generateBundle(_options, bundle) {
    const fromRoot = (path: string): string => resolve(this.environment.config.root, path);
    // Only the output names the copied files and the bundler's own helpers.
    const written = Object.values(bundle).flatMap((file) =>
      file.type === "asset" ? file.originalFileNames.map(fromRoot) : file.moduleIds,
    );
    const source = licenceList(root, [...modulesOf(this), ...written]);
    if (source !== "") this.emitFile({ type: "asset", fileName: "THIRD-PARTY-LICENSES.txt", source });
  },
});

/** Adds Lightcone's own licence to a build that travels without the package: the site, and the viewer of exported pages. */
export const ownLicence = (root: string): Plugin => ({
  name: "own-licence",
  generateBundle() {
    this.emitFile({ type: "asset", fileName: "LICENSE.txt", source: readFileSync(join(root, "LICENSE")) });
  },
});
