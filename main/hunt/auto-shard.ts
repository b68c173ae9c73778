/**
 * `--shard auto`: finds this process's shard in the variables of a batch engine.
 *
 * Kubernetes gives the index, but not the number of shards. Slurm describes the array that was submitted, and that is
 * not the whole hunt when some tasks are submitted again. So each ledger records how the first array was numbered.
 */
import { join } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";
import { namesIn } from "../files/size.ts";
import { isShardFolderName } from "./hunt-folder.ts";
import { type HuntOrigin, LedgerProblem, readLedger } from "./ledger-file.ts";
import { parseShard, type Shard, shardsMax } from "./seeds.ts";

type Variables = Readonly<Record<string, string | undefined>>;

export type Numbering = NonNullable<HuntOrigin["array"]>;

export interface FoundShard {
  readonly shard: Shard;
  /** The variable and its value. */
  readonly source: string;
  readonly array?: Numbering;
}

/**
 * `count` is the N of `auto/N`. `earlier` is the array that began the hunt. Throws LabError when the variables give no
 * shard, or different ones.
 */
export function autoShard(env: Variables, count: number | null, earlier: Numbering | null): FoundShard {
  const plain = fromPlainVariable(env, count);
  const of = count ?? plain?.shard.of ?? null;
  const [found, ...others] = [
    plain,
    fromKubernetes(env, of),
    fromSlurm(env, of, earlier, plain !== null),
  ].filter((each) => each !== null);
  if (found === undefined) {
    throw badInput(
      "--shard auto found no shard: run it in an Indexed Job (JOB_COMPLETION_INDEX) or a Slurm array (SLURM_ARRAY_TASK_ID), or set LIGHTCONE_SHARD to a shard like 2/8.",
    );
  }
  const says = ({ source, shard }: FoundShard) => `${source} means shard ${shard.index}/${shard.of}`;
  const other = others.find(({ shard }) => shard.index !== found.shard.index || shard.of !== found.shard.of);
  if (other !== undefined) throw badInput(`${says(found)}, but ${says(other)}: unset one of them.`);
  return found;
}

/** Null when it is not set. An empty variable counts as not set. */
function numberIn(env: Variables, name: string): number | null {
  const text = env[name]?.trim() ?? "";
  if (text === "") return null;
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw badInput(`${name} is "${text}", which is not a whole number: correct it, or unset it.`);
}

function fromPlainVariable(env: Variables, count: number | null): FoundShard | null {
  const text = env["LIGHTCONE_SHARD"]?.trim() ?? "";
  if (text === "") return null;
  const shard = parseShard(count !== null && /^\d+$/.test(text) ? `${text}/${count}` : text);
  const source = `LIGHTCONE_SHARD=${text}`;
  if (shard === null)
    throw badInput(`${source} is not a shard: write one like 2/8, the first number from 1 to the second.`);
  if (count !== null && count !== shard.of)
    throw badInput(`${source} contradicts --shard auto/${count}: make the numbers of shards equal.`);
  return { shard, source };
}

function fromKubernetes(env: Variables, of: number | null): FoundShard | null {
  const index = numberIn(env, "JOB_COMPLETION_INDEX");
  if (index === null) return null;
  const source = `JOB_COMPLETION_INDEX=${index}`;
  const advice = "write --shard auto/N, where N is the Job's completions";
  if (of === null) throw badInput(`Kubernetes sets ${source}, but not the number of shards: ${advice}.`);
  if (index >= of) throw badInput(`${source} counts from 0, so it is too large for ${of} shards: ${advice}.`);
  return { shard: { index: index + 1, of }, source };
}

/** `isOptional`: another variable gives the shard, so tasks that cannot be numbered are not a mistake. */
function fromSlurm(
  env: Variables,
  of: number | null,
  earlier: Numbering | null,
  isOptional: boolean,
): FoundShard | null {
  const read = (name: string) => numberIn(env, `SLURM_ARRAY_TASK_${name}`);
  const id = read("ID");
  if (id === null) return null;
  const [min, max, count, step] = [
    read("MIN") ?? id,
    read("MAX") ?? id,
    read("COUNT") ?? 1,
    read("STEP") || 1,
  ];
  const isRange = count > 1 && count <= shardsMax && (max - min) / step + 1 === count;
  const known = earlier !== null && earlier.of === (of ?? earlier.of) ? earlier : null;
  const wanted = of ?? known?.of ?? count;
  const numbering =
    isRange && count === wanted
      ? { first: min, step, of: count }
      : (known ?? (of === null ? null : { first: 1, step: 1, of }));
  if (numbering !== null && [min, id, max].every((task) => indexOf(task, numbering) !== null)) {
    const shard = { index: indexOf(id, numbering)!, of: wanted };
    return { shard, source: `SLURM_ARRAY_TASK_ID=${id}`, array: numbering };
  }
  if (isOptional) return null;
  const tasks = min === max ? `Slurm's task ${id}` : `Slurm's ${count} tasks from ${min} to ${max}`;
  if (numbering === null) {
    throw badInput(
      `The number of shards cannot be determined from ${tasks}: submit a range like --array=1-8, or write --shard auto/N to give task i the shard i/N.`,
    );
  }
  const advice = known === null ? `use an array of ${wanted} tasks` : "name another folder with --out";
  throw badInput(
    `The ${wanted} shards of this hunt are the tasks ${arrayText(numbering)}, not ${tasks}: submit some of those, or ${advice}.`,
  );
}

function indexOf(task: number, { first, step, of }: Numbering): number | null {
  const index = (task - first) / step + 1;
  return Number.isInteger(index) && index >= 1 && index <= of ? index : null;
}

/** Slurm's task for a shard. */
export const taskOf = (index: number, { first, step }: Numbering): number => first + (index - 1) * step;

const arrayText = (numbering: Numbering) =>
  `${numbering.first}-${taskOf(numbering.of, numbering)}${numbering.step === 1 ? "" : `:${numbering.step}`}`;

/** The Slurm array that began the shards in `parent`; null when there was none. */
export function earlierArray(parent: string): Numbering | null {
  for (const name of namesIn(parent).filter(isShardFolderName)) {
    try {
      const array = readLedger(join(parent, name), { headOnly: true })?.head.origin?.array;
      if (array !== undefined) return array;
    } catch (error) {
      // A damaged ledger is reported by its own shard, and by the merge.
      if (!(error instanceof LedgerProblem)) throw error;
    }
  }
  return null;
}
