#!/usr/bin/env bash
# What paxsim prints and how it exits, seen from a shell. Usage: cli_test.sh PATH/TO/paxsim SELF_TEST
set -u
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

self_test=$2
printf 'phases { faults: "500ms" grace: "500ms" calm: "200ms" }\n' >"$work/short.textproto"
printf 'cluster {\n  nodes: 2\n}\n' >"$work/bad.textproto"

expect RunPassesAndPrintsTheTraceHash 0 'hash [0-9a-f]{16}' run "$work/short.textproto" --seed 7
expect TheSummaryCountsElements 0 'elements +[0-9]+ entries applied, .* objects copied' run away_for_long
expect ABareNameIsABuiltInScenario 0 'scenario steady, seed 3' run steady --seed 3 --until 1s
expect UntilStopsThere 0 '0\.25 s of virtual time' run "$work/short.textproto" --until 250ms
expect VerbosePrintsMessages 0 'n1 -> n2' run "$work/short.textproto" --verbose
printf 'faults { crashes { every: "100ms" } }\nphases { faults: "1s" grace: "500ms" calm: "200ms" }\n' \
  >"$work/crashing.textproto"
expect VerbosePrintsFaults 0 's fault: (crash|kill process)' run "$work/crashing.textproto" --verbose
expect VerbosePrintsStartsAndEnds 0 'n[123] (loses power|is killed|starts)' run "$work/crashing.textproto" --verbose
expect VerbosePrintsAnswers 0 's answer: c[0-9]+#' run "$work/short.textproto" --verbose
hash_of_a_write() { # LEVEL VALUE
  echo "level: '$1' operation { client: 1 number: 1 at: '300ms' object: 'k1' command: 'set k1 $2' }
    workload { tagged_of_ten: 0 } $(<"$work/short.textproto")" >"$work/write.textproto"
  "$paxsim" run "$work/write.textproto" | grep -o 'hash .*'
}
for level in shards nodes; do
  holds "TheHashCoversValuesOf${level^}" test "$(hash_of_a_write $level a)" != "$(hash_of_a_write $level b)"
done
expect DeterminismIsChecked 0 'deterministic: an equal trace' run "$work/short.textproto" --check-determinism
expect TheFirstDifferenceIsNamed 1 'NOT deterministic: .* in another process; item [0-9]+ differs: [0-9]+ns .*, equal in both: ' run contention --seed 10 --bug HashOrderDecides --until 1s --check-determinism
expect AnotherBuildIsAsked 0 'deterministic: an equal trace' run "$work/short.textproto" --check-determinism --rerun-with "$paxsim"
expect WhatIsNoBuildOfItIsNamed 1 '/true: ' run "$work/short.textproto" --check-determinism --rerun-with "$(type -P true)"
expect ACampaignFindsWhatDoesNotRepeat 0 'HashOrderDecides .* determinism$' bugs --bug HashOrderDecides
expect ABadFileExitsWithTwoAndNamesTheLine 2 'bad.textproto:2:3: cluster.nodes' run "$work/bad.textproto"
expect AMissingScenarioExitsWithTwo 2 'no scenario nosuch' run nosuch
expect ABadTimeExitsWithTwo 2 'until' run steady --until soon
expect AnUnknownFlagExitsWithTwo 2 'nosuchflag' run steady --nosuchflag
expect NoCommandExitsWithTwo 2 'subcommand' 
expect HelpExitsWithZero 0 'campaign' --help
expect CampaignPrintsATable 0 'short +4 +0' campaign "$work/short.textproto" --seeds 4 --jobs 2
expect CampaignCanPrintJson 0 '"runs": 2' campaign "$work/short.textproto" --seeds 2 --json
expect CampaignNamesTheRareBranchesNeverReached 0 'never: StoreFailed +a shard stopped' campaign "$work/short.textproto" --seeds 2
expect CampaignCanRequireTheRareBranches 1 'never: StoreFailed' campaign "$work/short.textproto" --seeds 2 --require-sometimes
expect BuggifyChangesTheRun 0 'buggify   .*TinyGroup' run "$work/short.textproto" --seed 7 --buggify 1
expect ABadChanceExitsWithTwo 2 'buggify' run "$work/short.textproto" --buggify often
expect CampaignRefusesABadFile 2 'bad.textproto:2' campaign "$work/bad.textproto" "$work/short.textproto"
mkdir "$work/empty"
expect CampaignRefusesAnEmptyFolder 2 'holds no' campaign "$work/empty"
cat "$work/short.textproto" - >"$work/never.textproto" <<<'event { at: "100ms" when { does: "accepts" times: 1000 entry: 1 } crash: 1 }'
expect AWhenThatNeverFiresMakesARunWarn 0 'warning .*never fired: .*crash n1' run "$work/never.textproto"
expect AndACampaignFail 1 '^events never fired: .*crash n1' campaign "$work/never.textproto" --seeds 2 --canary 0
expect AShortCampaignSaysSo 0 '^passed: .*too short for all scenarios: 1 of 2' campaign "$work/short.textproto" "$work/crashing.textproto" --seeds 1 --canary 0
printf 'workload { latency: "100ms" abandon: "1" attempt_timeout: "1ms" }\nphases { faults: "500ms" grace: "500ms" calm: "0s" }\n' >"$work/unanswered.textproto"
expect ARunWithoutAnAcknowledgementFails 1 'something is acknowledged' run "$work/unanswered.textproto"
expect AKnownFailureIsOnlyNoted 0 'allowed +something is acknowledged' run --continue-past 'acknowledged, so' "$work/unanswered.textproto"
expect ACampaignCountsKnownFailures 0 '^2 runs met the known failure' campaign "$work/unanswered.textproto" --seeds 2 --canary 0 --continue-past 'acknowledged, so'
expect UnlessItIsStoppedEarly 0 '^passed' run "$work/unanswered.textproto" --until 400ms
echo 'checks { may_acknowledge_nothing: true }' >>"$work/unanswered.textproto"
expect OrItsScenarioAllowsIt 0 '^passed' run "$work/unanswered.textproto"
expect BugsListsTheCatalogue 0 'PromiseNotSynced' bugs --list
expect TheOldNameOfBugsNamesTheNewOne 2 'mutants: this command is now called bugs' mutants --list
expect AnUnknownBugExitsWithTwo 2 'no planted bug is called Nosuch' bugs --bug Nosuch
expect APlantedBugIsFound 0 '1 of 1 planted bugs found' bugs --bug PromiseNotSynced
echo '{}' >"$work/table.json"
expect TooFewBugsExitWithOne 1 '^0 of [0-9]+ planted bugs in the product' bugs --data "$work/table.json" --seeds 0
expect SeveralBugsAreSearched 0 '2 of 2 planted bugs found' bugs --data "$work/table.json" --bug PromiseNotSynced,AcceptNotSynced
expect TheirSeedsAreKept 0 '2 of 2 planted bugs found' bugs --data "$work/table.json" --bug PromiseNotSynced,AcceptNotSynced --seeds 0
expect ABugOfTheSimulatorIsLeftToATestThatExists 1 "DiskKeepsEverything +not searched; ctest -R $self_test\$" bugs --bug DiskKeepsEverything
expect AReplayOfAPlantedBugFails 1 'FAILED: .*' run everything --bug PromiseNotSynced --seed 1

printf 'INFO jepsen.util - 1 :invoke :write 1\nINFO jepsen.util - 1 :ok :write 1\n' >"$work/true.log"
printf 'INFO jepsen.util - 2 :invoke :read nil\nINFO jepsen.util - 2 :ok :read nil\n' | cat "$work/true.log" - >"$work/false.log"
for type in invoke ok; do
  for i in $(seq 20); do echo "INFO jepsen.util - $i :$type :write $((i % 2))"; done
done >"$work/open.log"
expect ATrueHistoryExitsWithZero 0 '^linearizable: 1 operation on 1 key, [0-9.]+ (µs|ms|s), decided by values$' check "$work/true.log" --format etcd
expect AFalseHistoryIsDrawn 1 'read: nil +\|--\|' check "$work/false.log" --format etcd
expect AFalseHistoryIsExplained 1 '^NOT linearizable: [a-z]' check "$work/false.log" --format etcd
expect TheLastLineSumsUp 1 '^NOT linearizable: 2 operations on 1 key, ' check "$work/false.log" --format etcd
expect UndecidedExitsWithThree 3 '^undecided: 20 operations, given up after .*--budget' check "$work/open.log" --format etcd --budget 5
expect ABadHistoryNamesItsPlace 2 'true.log:1:1: wanted a map' check "$work/true.log" --format kv
put() { printf '{:process %s, :type :%s, :f :%s, :key "%s", :value %s}\n' "$1" invoke "$2" "$3" "$4" "$1" ok "$2" "$3" "$5"; }
for i in $(seq 30); do put 1 put "k$i" '"v"' '"v"'; done >"$work/keys.txt"
expect EachOfManyKeysIsNotListed 0 '^linearizable: 30 operations on 30 keys, .*decided by values$' check "$work/keys.txt" --format kv
[ "$(wc -l <"$work/output")" = 1 ] && echo "ok: FineKeysAreNotListed" || { echo "FAILED: fine keys are listed"; failed=1; }
put 2 get k7 nil '""' >>"$work/keys.txt"
expect OfManyKeysTheBadOneIsNamed 1 '^key k7: NOT linearizable: ' check "$work/keys.txt" --format kv
expect KeysAreCountedByVerdict 1 '^NOT linearizable: 31 operations on 30 keys \(1 NOT linearizable, 29 linearizable\), ' check "$work/keys.txt" --format kv
put 1 put '' '"v"' '"v"' >>"$work/keys.txt"
put 2 get '' nil '""' >>"$work/keys.txt"
expect AKeyWithoutLettersIsNamedAmongOthers 1 '^key "": NOT linearizable' check "$work/keys.txt" --format kv
expect ThePageOfAFalseHistoryIsWritten 1 '^NOT' check "$work/false.log" --format etcd --html "$work/page.html"
grep -q '<h1 class="bad">.*NOT linearizable</h1>' "$work/page.html" && grep -q '<svg ' "$work/page.html" &&
  echo "ok: ThePageShowsIt" || { echo "FAILED: the page of a false history"; failed=1; }
expect ThePageIsReplaced 0 '^linearizable' check "$work/true.log" --format etcd --html "$work/page.html"
grep -q '<h1 class="good">' "$work/page.html" && ! grep -q '<svg ' "$work/page.html" &&
  echo "ok: ThePageIsThatOfTheLastCheck" || { echo "FAILED: the page of a true history"; failed=1; }
expect APageThatCannotBeWrittenIsNamed 2 '^--html: .*/nosuch/page.html cannot be written: No such file' check "$work/true.log" --format etcd --html "$work/nosuch/page.html"
expect TheHistoryIsNotOverwritten 2 'true.log is the history itself' check "$work/true.log" --format etcd --html "$work/./true.log"
expect ThatTheVerdictIsFalseExcusesNoMissingPage 2 'cannot be written' check "$work/false.log" --format etcd --html "$work/nosuch/page.html"
[ -w /dev/full ] && expect AFullDiskIsNoticed 2 '/dev/full cannot be written' check "$work/true.log" --format etcd --html /dev/full
expect CheckExplainsItsFormats 0 '^  kv +get, put and append' check --help
expect CheckExplainsItsExitCodes 0 '3 undecided' check --help
expect AnUnknownFormatExitsWithTwo 2 'format' check "$work/true.log" --format csv
expect AMissingHistoryIsNamed 2 'none.log: cannot be read' check "$work/none.log" --format kv
: >"$work/empty.log"
for format in store etcd jepsen kv; do
  expect AFolderIsNoHistory 2 "$work: cannot be read" check "$work" --format "$format"
  expect AnEmptyFileProvesNothing 2 'empty.log' check "$work/empty.log" --format "$format"
done
expect SeedsAreDecimal 0 'seed 10: ' run "$work/short.textproto" --seed 010
expect ANegativeNumberIsRefused 2 "'-3' is not a decimal number" campaign --seeds -3

# The command that is printed to run a failure again, in a folder whose name has a space. No operation of these clients ends.
mkdir "$work/two words"
printf 'phases { faults: "100ms" grace: "100ms" calm: "100ms" }\nworkload { latency: "60s" attempt_timeout: "1us" }\n' \
  >"$work/two words/hopeless.textproto"
expect AFailureTellsHowToRunItAgain 1 '^  replay: ' run "$work/two words/hopeless.textproto"
again=$(sed -n 's/^  replay: //p' "$work/output")
cp "$work/output" "$work/first"
(eval "$again") >"$work/second" 2>&1
holds TheCommandIsQuotedForAShell cmp "$work/first" "$work/second"

one=$("$paxsim" run "$work/short.textproto" --seed 5 | grep hash)
two=$("$paxsim" run "$work/short.textproto" --seed 5 | grep hash)
[ -n "$one" ] && [ "$one" = "$two" ] && echo "ok: TwoProcessesGiveTheSameHash" || { echo "FAILED: $one / $two"; failed=1; }

# What a swarm's seed draws is told with the run, as text that is a scenario; what is no swarm draws nothing.
"$paxsim" run everything --seed 7 | sed -n '/^the seed draws/,/^scenario /p' | sed '1d;$d' >"$work/drawn.textproto"
grep -q 'workload {' "$work/drawn.textproto" && "$paxsim" run "$work/drawn.textproto" --until 1s >/dev/null &&
  ! "$paxsim" run steady --until 1s | grep -q 'the seed draws' &&
  echo "ok: TheDrawOfASeedIsTold" || { echo "FAILED: the draw of a seed"; failed=1; }

# Plain means the node's own object files; the others have planted bugs and the rest compiled in, and switched off.
one=$("$paxsim" campaign scenarios --buggify 0 --seeds "$(short_or_nightly 5 31)" --first-seed 50 | grep 'hash of all')
two=$("$paxsim" campaign scenarios --buggify 0 --seeds "$(short_or_nightly 5 31)" --first-seed 50 | grep 'hash of all')
[ -n "$one" ] && [ "$one" = "$two" ] && echo "ok: BothBuildsGiveTheSameHashes ($one)" || { echo "FAILED: $one / $two"; failed=1; }
exit $failed
