#!/bin/sh
# Submits a hunt as a job array, and a job that merges it when all tasks have ended (docs/hunts.md).
set -eu
if [ $# -lt 3 ]; then
  echo "Usage: sh submit.sh SCENARIO SEEDS FOLDER [flags of sbatch for the array, like --array=1-64]" >&2
  exit 2
fi
here=$(dirname "$0") scenario=$1 seeds=$2 folder=$3
shift 3

mkdir -p "$folder"
array=$(sbatch --parsable --output="$folder/task-%a.log" "$@" "$here/hunt.sbatch" "$scenario" "$seeds" "$folder")
array=${array%%;*}
# Not afterok: Slurm counts a task with a finding as failed.
merge=$(sbatch --parsable --dependency="afterany:$array" --output="$folder/merge.log" "$here/merge.sbatch" "$folder")
echo "Job $array hunts. Job ${merge%%;*} will merge, and report in $folder/merge.log."
