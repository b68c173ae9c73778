// What npm's scripts `prepare`, `prepack` and `postpack` do: build, and make up for two habits of npm.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, realpathSync, unlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const { env } = process;
const isWindows = process.platform === "win32";
const manifest = join(root, "package.json");
const prepareLine = '    "prepare": "node main/prepare.mjs",\n';

if (env.npm_lifecycle_event === "postpack") setPrepareScript(true);
else {
  const isGlobal = env.npm_config_global === "true" || env.npm_config_location === "global";
  if (isGlobal && !existsSync(join(root, "node_modules", "vite"))) installPackages();
  run(process.execPath, [join(root, "main", "build.mjs")]);
  if (isGlobal && isCloneAboutToBePacked()) undoLink();
  if (env.npm_lifecycle_event === "prepack") setPrepareScript(false);
}

function run(program, args, options = {}) {
  const { status } = spawnSync(program, args, { cwd: root, stdio: "inherit", ...options });
  if (status !== 0) process.exit(status ?? 1);
}

/** A global installation gets none of the packages that the build needs (npm/cli#8440). */
function installPackages() {
  // `--prefix` would also move npm's global configuration, which may name a registry, a proxy or a CA.
  const here = ["--no-global", "--location=project", "--no-install-links", "--no-dry-run"];
  const what = ["--include=dev", "--include=optional", "--ignore-scripts", "--no-audit", "--no-fund"];
  // npm refuses this setting inside a project.
  const { npm_config_allow_scripts: _, ...others } = env;
  run("npm", ["ci", ...here, ...what], { env: others, shell: isWindows });
}

/** npm prepares its temporary clone of a git address twice: in an `npm install` of its own, and then to pack it. */
function isCloneAboutToBePacked() {
  return /[\\/]_cacache[\\/]tmp[\\/]git-clone[^\\/]*$/.test(root) && env["_PACOTE_NO_PREPARE_"] === undefined;
}

/**
 * That `npm install` inherits `--global`, so it has put a link to the clone in the place of the package. npm would unpack
 * the package through this link, and then delete the clone.
 */
function undoLink() {
  const place = join(env.npm_config_global_prefix, isWindows ? "" : "lib", "node_modules", "lightcone");
  if (!existsSync(place) || realpathSync(place) !== realpathSync(root)) return;
  unlinkSync(place);
  mkdirSync(place);
}

/** A tarball is built already. If it named a `prepare` script, npm would ask everybody who installs it to allow that. */
function setPrepareScript(isPresent) {
  const without = readFileSync(manifest, "utf8").replace(prepareLine, "");
  writeFileSync(manifest, isPresent ? without.replace(/^(?= *"prepack":)/m, prepareLine) : without);
}
