#!/usr/bin/env bash
# usage: sbatch --dependency=afterany:ARRAY_JOB tools/slurm/merge.sbatch DIR
#
# Writes one report of all shards in DIR. Exits as `paxsim merge` does: 0 green, 1 a failure was found, 2 a shard is missing. PAXSIM
# names the binary, as for campaign.sbatch.
#
#SBATCH --job-name=paxsim-merge
#SBATCH --time=00:30:00
#SBATCH --output=paxsim-merge-%j.log
set -euo pipefail

exec "${PAXSIM:-build/dev/bin/paxsim}" merge "$@"
