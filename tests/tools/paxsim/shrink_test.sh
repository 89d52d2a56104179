#!/usr/bin/env bash
# Failures are stored, shrunk, and replayed bit for bit by another process: shrink_test.sh PAXSIM
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
ok() { echo "ok: $1"; }
bad() { echo "FAILED: $1"; failed=1; }

# A bug for each layer: paxos, reads, request ids, log, recovery. With a seed of the stock campaign that finds it.
# Seed 4 is skipped: it has a single node, whose reads are stale only after a long history.
for bug in PromiseNotSynced $(short_or_nightly '' 'AdoptsNothing ReadWithoutMajority RequestIdsForgottenAtRestart DurableBeforeSync'); do
  echo '{}' >"$work/table.json"  # without the kept seeds, some of which run whole nodes
  read -r _ _ _ seed scenario _ < <("$paxsim" bugs --data "$work/table.json" --bug "$bug" --scenario everything --first-seed 5 --jobs 1 2>/dev/null | grep '^found')
  file=$work/$bug.failure.json
  "$paxsim" shrink "$scenario" --seed "$seed" --bug "$bug" --out "$file" >"$work/out" 2>"$work/err" ||
    { bad "$bug is not shrunk: $(cat "$work/out" "$work/err")"; continue; }
  "$paxsim" replay "$file" >"$work/replay"
  [ $? -eq 1 ] && grep -q 'bit for bit' "$work/replay" && ok "${bug}ReplaysBitForBit" || bad "$bug: $(tail -1 "$work/replay")"
  faults=$(grep -c '^    "event ' "$file")
  operations=$(grep -c '^    "operation ' "$file")
  [ "$faults" -le 10 ] && [ "$operations" -ge 1 ] && [ "$operations" -le 5 ] && ok "${bug}ShrinksTo ($faults faults, $operations operations)" ||
    bad "$bug: $faults faults, $operations operations"
done

# The file is self-contained: with the bug taken out of it, it passes.
sed -i '/^  "bug":/d' "$work/PromiseNotSynced.failure.json"
"$paxsim" replay "$work/PromiseNotSynced.failure.json" >"$work/replay"
[ $? -eq 0 ] && grep -q 'does not fail any more' "$work/replay" && ok WhatIsMendedPasses || bad "$(tail -1 "$work/replay")"

# Errors name file, line and field, and nothing is written.
sed 's/"operation {/& cluster: 1/' "$work/PromiseNotSynced.failure.json" >"$work/broken"
"$paxsim" replay "$work/broken" 2>"$work/err" >/dev/null
[ $? -eq 125 ] && grep -q "broken:[0-9]*:" "$work/err" && ok ABrokenFileIsRefused || bad "$(cat "$work/err")"
"$paxsim" shrink steady --seed 1 --out "$work/none" 2>"$work/err" >/dev/null
[ $? -eq 2 ] && grep -q 'does not fail' "$work/err" && [ ! -e "$work/none" ] && ok APassingSeedIsNotShrunk || bad "$(cat "$work/err")"
exit $failed
