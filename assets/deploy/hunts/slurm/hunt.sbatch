#!/bin/sh
# One shard of a hunt. Arguments: the scenario, the seeds, and the folder of all shards. submit.sh submits it.
#SBATCH --job-name=hunt
#SBATCH --array=1-8
#SBATCH --cpus-per-task=1
#SBATCH --requeue
#SBATCH --open-mode=append

# With exec, the hunt gets Slurm's signals, and its exit code is that of the task.
exec lightcone hunt "$1" --seeds "$2" --out "$3" --shard auto --collect --resume-or-begin
