/**
 * The environment as it was before an AppImage started. The image's script puts its own folders first in the search
 * paths, so the user's programs would load its libraries. And zsh gives each program that it starts the name in ARGV0.
 */
const searchPaths = new Set(["PATH", "LD_LIBRARY_PATH", "XDG_DATA_DIRS", "GSETTINGS_SCHEMA_DIR"]);
const ofRuntime = new Set(["APPDIR", "APPIMAGE", "ARGV0", "OWD"]);

export function withoutAppImage(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { APPDIR, APPIMAGE } = environment;
  if (!APPDIR || !APPIMAGE) return environment;
  const entries = Object.entries(environment).flatMap(([name, value = ""]) => {
    if (!searchPaths.has(name)) return ofRuntime.has(name) ? [] : [[name, value] as const];
    const others = value.split(":").filter((folder) => !`${folder}/`.startsWith(`${APPDIR}/`));
    return others.length === 0 ? [] : [[name, others.join(":")] as const];
  });
  return Object.fromEntries(entries);
}
