/**
 * The lab's data directory: `nodes/<cluster>/<node>/` holds the data of clusters, `sessions/` their recordings.
 *
 * Two labs in one directory would resume or delete each other's clusters, so the directory is locked. It may hold other
 * things too, which stay there.
 */
import { existsSync } from "node:fs";
import { homedir, platform } from "node:os";
import { isAbsolute, join } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";
import { userPath } from "../files/path.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { Clusters } from "./clusters.ts";
import { type Lock, takeLock } from "./lock.ts";

/** The facts on which the usual place depends; tests pass their own. */
interface Machine {
  readonly platform: string;
  readonly home: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/**
 * The usual place for an application's data on this system. On Windows that is the local folder: the roaming one may be
 * copied at every log-on in schools and companies, and databases do not work over a network. Earlier versions used the
 * roaming folder, and if there is a lab in it, that one is used further.
 */
export function defaultDataDir(
  machine: Machine = { platform: platform(), home: homedir(), env: process.env },
) {
  const { home, env } = machine;
  if (machine.platform === "darwin") return join(home, "Library", "Application Support", "Lightcone");
  if (machine.platform === "win32") {
    const roaming = join(env["APPDATA"] || join(home, "AppData", "Roaming"), "Lightcone");
    const local = join(env["LOCALAPPDATA"] || join(home, "AppData", "Local"), "Lightcone");
    return hasSessions(roaming) && !hasSessions(local) ? roaming : local;
  }
  const shared = userPath(env["XDG_DATA_HOME"] ?? "");
  // The XDG specification says to ignore relative paths, because they depend on the current folder.
  return join(isAbsolute(shared) ? shared : join(home, ".local", "share"), "lightcone");
}

const hasSessions = (dataDir: string) => existsSync(join(dataDir, "sessions"));

export class DataDir {
  readonly path: string;
  readonly sessions: string;
  readonly snapshots: string;
  readonly clusters: Clusters;
  readonly #lock: Lock;

  /** Makes the directory if necessary, and locks it. Changes nothing in it. */
  constructor(path: string) {
    this.path = path;
    this.sessions = join(path, "sessions");
    this.snapshots = join(path, "cluster-snapshots");
    const nodes = join(path, "nodes");
    this.clusters = new Clusters(nodes);
    try {
      makeDirectory(this.sessions);
      makeDirectory(nodes);
    } catch (error) {
      throw badInput(
        `The lab cannot use the folder ${path} (${(error as Error).message}): choose another with --data-dir.`,
      );
    }
    this.#lock = takeLock(
      join(path, "lab.lock"),
      `Another lab is running on ${path}: close it, or choose another folder with --data-dir.`,
    );
  }

  node(cluster: string, node: string): string {
    return join(this.clusters.pathOf(cluster), node);
  }

  /** Releases the directory. */
  close(): void {
    this.#lock.close();
  }
}
