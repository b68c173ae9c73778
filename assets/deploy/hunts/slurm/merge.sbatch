#!/bin/sh
# Merges the shards of a hunt. Argument: the folder of all shards. submit.sh submits it.
#SBATCH --job-name=hunt-merge
#SBATCH --cpus-per-task=1

exec lightcone hunt merge "$1"
