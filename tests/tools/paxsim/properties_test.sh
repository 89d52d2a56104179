#!/usr/bin/env bash
# The properties that users state in scenarios (scenarios/PROPERTIES.md), and `paxsim compare`.
# Usage: properties_test.sh PATH/TO/paxsim, from the source folder.
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

file=$work/case.textproto
small=$work/small.failure.json
level=shards
scenario() { printf '%s\n' "$@" "level: '$level' store { segment_size: '1MiB' } phases { faults: '2s' grace: '1s' calm: '200ms' }" >"$file"; }
program() { scenario "workload { clients: 2 think: '100ms' keys: ['a', '{t}x'] } lua { program: \"$*\" }"; }
shrinks() { expect "$1" 0 "after: +$2" shrink "$file" --seed 1 --out "$small"; }

expect TheExamplesPass 0 'All 4 runs passed' campaign scenarios/examples --seeds 4 --canary 0 --rerun 0 --jobs 1

for level in nodes shards; do
  scenario 'operation { at: "1s" command: ["INCR {u}n", "RPUSH {u}l a"] expect: "(integer) 1; (integer) 1" }' \
    'operation { at: "1s" command: "SET user:1 Ada" expect: ["unknown", "OK"] }' \
    'operation { at: "1500ms" command: "GET user:1" expect: "Bob" }' 'event { at: "1200ms" pause: 2 lasts: "10ms" }'
  expect "AWrongAnswerFails/$level" 1 'seen: get user:1 -> "Ada"' run "$file"
  shrinks "ShrinkingKeepsTheWrite/$level" '0 fault events, 2 operations'
  expect "TheStoredFailureHasTheKeys/$level" 1 'bit for bit' replay "$small"

  program "function step() local x, y = call({'INCR', '{t}x'}, {'INCR', '{t}y'}) sleep(math.random(5))" \
    "always('equal', x == y) always('below three', (x or 0) < 3, x) end"
  expect "AlwaysFails/$level" 1 'FAILED: always: below three' run "$file"
  shrinks "ShrinkingRemovesWholeSteps/$level" '0 fault events, 3 operations'
  expect "TheStoredFailureHasTheProgram/$level" 1 'bit for bit' replay "$small"

  scenario 'event { at: "1s" lasts: "900ms" cut_clients { node: 1 count: 1 } } workload { attempts_max: 1 }' \
    'operation { client: 1 at: "1050ms" node: 1 command: "GET a" expect: ["unknown", "not done"] }' \
    'operation { client: 2 at: "1050ms" node: 1 command: "GET a" expect: "(nil)" }' \
    'operation { client: 1 at: "1950ms" node: 1 command: "GET a" expect: "(nil)" }'
  expect "OnlySomeClientsAreCutOff/$level" 0 '1 cut clients' run "$file"

  scenario 'workload { clients: 2 think: "50ms" } checks { latency { from: "1s" gap_max: "300ms" } }' \
    'event { at: "1s" pause: 1 } event { at: "1s" pause: 2 } event { at: "1500ms" resume: 1 } event { at: "1500ms" resume: 2 }' \
    'event { at: "700ms" pause: 3 lasts: "10ms" }'
  expect "AGapFails/$level" 1 'FAILED: latency bound: no client is answered' run "$file"
done
shrinks ShrinkingKeepsTheEndsOfFaults '[24] fault events'
holds EachPauseHasItsEnd test "$(grep -c ' pause: ' "$small")" = "$(grep -c ' resume: ' "$small")"
scenario 'event { at: "500ms" isolate: 3 } operation { at: "1s" node: 1 command: "SET a 1" expect: "unknown" }'
shrinks AnExpectedRefusalKeepsItsFaults '1 fault events'

program "function step() call('SET', 'a', tostring({})) sometimes('yes', call('GET', 'a') == 'table') sometimes('no', false) end"
expect ASometimesThatIsNeverTrueFailsACampaign 1 'says: "sometimes no" in 2 runs of case\.$' campaign "$file" --seeds 2 --canary 0 --rerun 1
scenario 'checks { latency { from: "1h" within: "1s" } } operation { command: "GET a" } operation { at: "1h" command: "GET a" expect: "1" }'
expect AnEmptyWindowWarns 0 'warning .*window of the latency bound' run "$file"
expect AnUnsentOperationWarns 0 'warning .*operations with .expect' run "$file"
while IFS='|' read -r code message text; do
  program "$text"
  expect "BadProgram: $text" "$code" "$message" run "$file"
done <<'END'
2|case.textproto:1:.*lua.program: program:1:|function step(
2|no function step|x = 1
2|only step|call('GET', 'a')
2|global 'io'|io.open('file')
2|no fixed order|pairs({[{}] = 1})
1|Lua runs: .*add "b" to workload.keys|function step() call('GET', 'b') end
1|Lua runs: .*takes too long|function step() while true do end end
1|Lua runs: .*not enough memory|function step() local s = 'x' while true do s = s .. s end end
END
scenario 'checks { latency { share: "99%" } } lua { file: "absent.lua" }'
expect ABoundNeedsATime 2 'case.textproto:1:.*within: is missing' run "$file"
expect AMissingProgramIsNamed 2 'lua.file: .*absent.lua' run "$file"

# The other build is this one, with a faster disk in its version of the scenario.
mkdir "$work/other"
scenario '' && mv "$file" "$work/other"
scenario 'disk { sync_latency: "5ms" }'
printf '#!/bin/sh\nshift 2\nexec "%s" campaign "%s" "$@"\n' "$paxsim" "$work/other/case.textproto" >"$work/faster"
chmod +x "$work/faster"
expect EqualBuildsKeepAnyBudget 0 '2 have the same trace' compare "$paxsim" "$file" --seeds 2 --budget p99=0%,syncs=0%
expect ASlowerBuildIsOverBudget 1 'OVER BUDGET: p90' compare "$work/faster" "$file" --seeds 2 --budget p90=50%
expect OnlyMetricsWithABudgetFail 0 'all budgets are kept' compare "$work/faster" "$file" --seeds 2 --budget syncs=50%
scenario 'checks { latency { within: "1us" } }'
expect ANewFailureFails 1 'FAILED only in this build' compare "$work/faster" "$file" --seeds 1
expect ABadBudgetListsTheMetrics 2 'the metrics are messages' compare "$paxsim" --budget speed=1%
expect AnotherProgramIsRefused 2 'did not complete a campaign' compare /bin/true
exit $failed
