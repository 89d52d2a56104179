#!/usr/bin/env bash
# The commands that lead from a stored failure to its cause: debugging_test.sh PAXSIM COMPILER
source "$(dirname "$0")/checks.sh"
file=$work/small.failure.json
shrink=(shrink steady --seed 1 --bug AcceptNotSynced --out "$file")

expect ShrinkingEndsInTime 0 'not finished' "${shrink[@]}" --time 0s
expect ABadTimeIsRefused 2 '--time: ' shrink "$file" --time soon
# gdb delivers the signal at a fixed place. LeakSanitizer cannot run under a debugger, and would change the exit code.
rm "$file"
ASAN_OPTIONS=detect_leaks=0 gdb -batch -ex 'tbreak paxsim::Minimise' -ex run -ex 'signal SIGINT' -ex 'quit $_exitcode' \
  --args "$paxsim" "${shrink[@]}" >"$work/output" 2>&1
[ $? = 130 ] && grep -q 'not finished' "$work/output"
report CtrlCEndsShrinking $? "no exit code 130"
expect AndKeepsTheBestCase 1 'bit for bit' replay "$file"
expect ShrinkingContinues 0 'robust: it fails in [0-8] of 8' shrink "$file"
commit=$("$paxsim" --version | sed -E 's/^paxsim .* \(commit (.*)\)$/\1/')
holds TheFileNamesTheCommit grep -qF "\"commit\": \"$commit\"" "$file"
expect WhyWritesAPage 0 'inevitable' why "$file" --trace "$work/why.html"
holds ThePageNamesTheCommit grep -qF "$commit" "$work/why.html"
expect ACampaignNamesTheCommit 0 "^commit ${commit%+}" campaign steady --seeds 1 --canary 0 --out "$work/report"
for name in report.html junit.xml summary.json; do
  holds "SoDoes $name" grep -qF "$commit" "$work/report/$name"
done

event=$(sed -nE 's/^  "failed_event": ([0-9]+).*/\1/p' "$file")
expect ReplayStopsAfterAnEvent 0 "after event $((event - 1))\." replay "$file" --event $((event - 1))
expect TheNextEventFails 1 'bit for bit' replay "$file" --event "$event"
expect ReplayStopsAtATime 0 'Stopped at 0.000001s' replay "$file" --until 1us
sed '/^  "until":/d; s/^  "seed":/  "until": 1000, &/' "$file" >"$work/early"
expect AFailingNeighbourIsNotAFix 1 'NOT fixed' replay "$work/early"
expect TheNeighbourRepeats 1 'FAILED' replay "$work/early" --neighbour 1
expect NeighboursCanBeLeftOut 0 'No neighbours' replay "$work/early" --neighbours 0
sed 's/AcceptNotSynced/OfALaterCommit/' "$file" >"$work/later"
expect BisectSkipsWhatThisCommitCannotRun 125 'OfALaterCommit' replay "$work/later"

debug=(debug "$file" --binary "$paxsim" --batch)
expect GdbStopsBeforeAnEventAndAtTheViolation 0 '^#.* at .*core/replica/' "${debug[@]}" --event 5 --ex paxsim-violation --ex backtrace
grep -q 'Stopped before event 5\.' "$work/output"
report AndSaysSo $? "no stop before event 5"
expect AnEventAfterTheEndIsRefused 2 "ends after event $event" "${debug[@]}" --event 99999999

"$2" -std=c++20 -g -I. -Isim/include -x c++ -o "$work/values" - <<'END'
#include "core/paxos/ballot.h"
#include "core/paxos/value.h"
#include "core/runtime/runtime.h"
using namespace paxosstore;
struct {
  NodeId node{2};
  Ballot none, ordinary{3, node}, unanimous = UnanimousBallot(node, ConfigurationId(4), Incarnation(5));
  Instant at{1'500'000};
  ValuePtr null, value = std::make_shared<Value>(Value{.id = {node, Incarnation(1), 7}, .payload = "abc"});
} all;
int main() {}
END
gdb -batch -x sim/lib/commands/gdb_printers.py -ex start -ex 'print all' "$work/values" >"$work/output" 2>&1
grep -qF "{node = n2, none = -, ordinary = 3.2, unanimous = u4/0/5.2, at = 0.001500s, null = no value, value = value 2/1/7, 3 bytes: 'abc'}" "$work/output"
report GdbPrintsBallotsValuesAndIds $? "other values"
exit $failed
