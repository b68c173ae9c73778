/**
 * Checks whether each node can have a folder of its own on this system. Windows and macOS take `A` and `a` for the same
 * name. Windows also reserves some names for devices, with any extension: such a file can be created, but the Explorer
 * cannot delete it.
 */
const devices = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;

/** Returns a sentence without its full stop, or null when every name can be used for a folder. */
export function problemOfFolders(
  names: readonly string[],
  platform: string = process.platform,
): string | null {
  if (platform !== "win32" && platform !== "darwin") return null;
  const system = platform === "win32" ? "Windows" : "macOS";
  const seen = new Map<string, string>();
  for (const name of names) {
    if (platform === "win32" && (devices.test(name) || name.endsWith("."))) {
      return `"${name}" cannot be a folder's name on Windows: give the node another`;
    }
    const other = seen.get(name.toLowerCase());
    if (other !== undefined && other !== name) {
      return `"${other}" and "${name}" are the same name on ${system}, and each node needs a folder of its own: rename one of the nodes`;
    }
    seen.set(name.toLowerCase(), name);
  }
  return null;
}
