/**
 * Migrates rows of an older version when they are read, and refuses rows of a newer version.
 *
 * A log outlives the program that wrote it. Each module has a number for the shape of its rows, and the log says under
 * which numbers each part was written. If a program took old rows for new ones, it would fail later and elsewhere, or
 * silently work with wrong data. So only rows of exactly this program's version are applied, and older rows go through
 * all migrations in between, one by one. Migrations change what is read, never what is stored: an old log stays as it
 * was.
 *
 * A log from before versions were recorded counts as version 1 of every module.
 *
 * Migrations must not use the time, random numbers or other rows, because each start runs them again and must get the
 * same result.
 */
import type { Migration, Module } from "./module.ts";
import type { Mutation, SchemaVersions } from "./types.ts";

export type SchemaErrorKind =
  /** The rows were written by a newer version of the module. */
  | "newer"
  /** The rows are older than the oldest migration. */
  | "too_old"
  | "unknown_module"
  /** A migration could not read a row. */
  | "migration_failed";

/** The error for rows that this program cannot read. Its sentence names both versions and what to do. */
export class SchemaError extends Error {
  readonly kind: SchemaErrorKind;
  constructor(kind: SchemaErrorKind, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "SchemaError";
    this.kind = kind;
  }
}

/** Returns the modules by name. Throws a RangeError for mistakes that the author of a module must correct. */
export function checkModules(modules: readonly Module[]): ReadonlyMap<string, Module> {
  const byName = new Map<string, Module>();
  for (const module of modules) {
    const { name, version, migrations } = module;
    if (name === "" || !name.isWellFormed()) throw new RangeError("A module has no name.");
    if (byName.has(name)) throw new RangeError(`There are two modules named ${name}.`);
    if (!Number.isSafeInteger(version) || version < 1)
      throw new RangeError(`Module ${name} has the version ${version}: versions are whole numbers from 1.`);
    if (module.deltas !== undefined && module.deltas.version <= version)
      throw new RangeError(`The deltas of module ${name} need a version above ${version}.`);
    const first = version - migrations.length + 1;
    if (first < 2 && migrations.length > 0)
      throw new RangeError(`Module ${name} has more migrations than versions.`);
    for (const [index, { to }] of migrations.entries()) {
      if (to !== first + index)
        throw new RangeError(`Module ${name} of version ${version} lacks a migration to ${first + index}.`);
    }
    byName.set(name, module);
  }
  return byName;
}

/** The migrations for the rows of one module; null when the rows have the present version. */
type Plan = readonly Migration[] | null;

export class Schema {
  /** The versions under which this program writes, for the log and the heads of snapshots. */
  readonly versions: SchemaVersions;
  /** The versions of a log that has deltas (./deltas). */
  readonly versionsWithDeltas: SchemaVersions;
  readonly downgradeMark: Module["downgradeMark"];
  /** By name. */
  readonly modules: ReadonlyMap<string, Module>;
  #of: SchemaVersions | null | undefined;
  #plans = new Map<string, Plan>();

  constructor(modules: readonly Module[]) {
    this.modules = checkModules(modules);
    this.downgradeMark = modules.find((module) => module.downgradeMark !== undefined)?.downgradeMark;
    this.versions = Object.fromEntries(
      Array.from(this.modules.values(), ({ name, version }) => [name, version]),
    );
    this.versionsWithDeltas = Object.fromEntries(
      modules.map(({ name, version, deltas }) => [name, deltas?.version ?? version]),
    );
  }

  /**
   * Returns the mutations to apply for a mutation that was written under `versions`. That is the mutation itself when
   * its version is the present one. Throws SchemaError. It is fastest when `versions` is the same object from call to
   * call.
   */
  read(mutation: Mutation, versions: SchemaVersions | null): readonly Mutation[] {
    if (versions !== this.#of) {
      this.#of = versions;
      this.#plans.clear();
    }
    let plan = this.#plans.get(mutation.module);
    if (plan === undefined) {
      plan = this.#plan(mutation.module, versions);
      this.#plans.set(mutation.module, plan);
    }
    return plan === null ? [mutation] : migrated(mutation, plan, this.modules.get(mutation.module)!);
  }

  #plan(name: string, versions: SchemaVersions | null): Plan {
    const written = versions === null ? 1 : versions[name];
    const module = this.modules.get(name);
    if (module === undefined) {
      const of = written === undefined ? "" : ` (version ${written})`;
      throw new SchemaError(
        "unknown_module",
        `There are rows of a module "${name}"${of}, which this node does not have: start it with that module (--module FILE).`,
      );
    }
    const { version, migrations, origin } = module;
    const newest = module.deltas?.version ?? version;
    if (written === version || written === newest) return null;
    const from = written ?? 1;
    const rows = `The rows of module ${name} are of version ${from}`;
    if (from > version) {
      throw new SchemaError(
        "newer",
        origin === undefined
          ? `${rows}, and this node reads versions up to ${newest}: start it with the Lightcone that wrote them, or a newer one.`
          : `${rows}, and ${origin.file} has version ${version}: use the version that wrote them, or a newer one.`,
      );
    }
    const oldest = version - migrations.length;
    if (from < oldest) {
      throw new SchemaError(
        "too_old",
        origin !== undefined
          ? `${rows}, and ${origin.file} has no migration to version ${from + 1}: add it to "migrations".`
          : `${rows}, and this node reads versions ${oldest} to ${version}: start the node once with a Lightcone release that reads version ${from} and writes version ${oldest} or later. Let that release take a snapshot, then start this release again.`,
      );
    }
    return migrations.slice(from - oldest);
  }
}

function migrated(mutation: Mutation, plan: readonly Migration[], { origin }: Module): readonly Mutation[] {
  let mutations: readonly Mutation[] = [mutation];
  for (const migration of plan) {
    try {
      mutations = mutations.flatMap((each) => migration.migrate(each));
    } catch (error) {
      const { module, table, key } = mutation;
      const advice =
        origin === undefined
          ? "restore an older copy of the data, or report the row"
          : "correct the migration";
      throw new SchemaError(
        "migration_failed",
        `The row of ${module}.${table} under ${JSON.stringify(key)} cannot be brought to version ${migration.to} (${String(error)}): ${advice}.`,
        error,
      );
    }
  }
  return mutations;
}
