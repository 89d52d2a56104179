#!/usr/bin/env bash
# usage: sbatch --array=1-N tools/slurm/campaign.sbatch --out DIR CAMPAIGN-ARGUMENT...
#
# Each task of the array is a shard of one campaign; `paxsim campaign` reads which one from the variables that Slurm sets.
# All nodes need access to DIR and to the binary, which PAXSIM names (default build/dev/bin/paxsim, relative to the directory
# where sbatch is called). Partition, account and limits are set as for any job: on the command line or as SBATCH_PARTITION
# and so on. `tools/slurm/submit` submits this job and the merge job together.
#
#SBATCH --job-name=paxsim
#SBATCH --array=1-15
#SBATCH --cpus-per-task=8
#SBATCH --time=04:00:00
#SBATCH --output=paxsim-%A_%a.log
#SBATCH --open-mode=append
# A task whose node dies or that is preempted is requeued, and continues where it stopped (--resume below).
#SBATCH --requeue
# Slurm signals this script two minutes before the time limit.
#SBATCH --signal=B:USR1@120
set -euo pipefail

paxsim="${PAXSIM:-build/dev/bin/paxsim}"
echo "shard $SLURM_ARRAY_TASK_ID of $SLURM_ARRAY_TASK_MIN-$SLURM_ARRAY_TASK_MAX on $(hostname), start ${SLURM_RESTART_COUNT:-0}"
"$paxsim" campaign --resume --jobs "${SLURM_CPUS_PER_TASK:-1}" "$@" &
campaign=$!

# A signal ends a `wait` before the campaign has ended, so the script has to wait again.
signalled=0 out_of_time=0
trap 'signalled=1; kill -TERM "$campaign"' TERM
trap 'signalled=1; out_of_time=1; kill -TERM "$campaign"' USR1
status=0
wait "$campaign" || status=$?
while ((signalled)); do
  signalled=0 status=0
  wait "$campaign" || status=$?
done

# Status 143 means that SIGTERM ended the campaign with work left. The task is requeued at the time limit, but not if it was cancelled.
if ((out_of_time && status == 143)); then
  echo "out of time: the rest in another turn"
  scontrol requeue "$SLURM_JOB_ID"
fi
exit "$status"
