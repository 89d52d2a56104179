#!/usr/bin/env bash
# Runs with whole nodes repeat exactly, and work with the same commands as runs of shards.
# Usage: whole_nodes_test.sh PATH/TO/paxsim, from the source folder.
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

# Each seed runs a second time in another process, after other seeds have run in the first one.
seeds=$(short_or_nightly 4 30)
expect SeedsPassAndRepeat 0 "All $seeds runs passed" campaign whole_nodes --seeds "$seeds" --rerun 1 --canary 0 --jobs 1

cat >"$work/small.textproto" <<'END'
level: "nodes"
repair: true
workload { clients: 2 pipelines: "1/2" }
event { at: "600ms" procedure { name: "backup" node: 1 } }
event { at: "700ms" mistake { name: "wrong secret" node: 2 variant: 2 } }
phases { faults: "2s" grace: "500ms" calm: "200ms" }
END
expect TheOperatorRunsPaxosctl 0 'sees paxosctl restore .*: exit code 0' run "$work/small.textproto" --verbose
expect AMistakeIsCounted 0 'mistake: wrong secret' run "$work/small.textproto"
expect ARunIsDrawn 0 '^passed' run "$work/small.textproto" --trace "$work/run.html"
holds ThePageHasTheLogs grep -q 'ready: clients are served' "$work/run.html"
expect ABugOfTheNodeIsShrunk 0 . shrink "$work/small.textproto" --seed 1 --bug WrongSecretAdmitted --out "$work/small.failure.json" \
  $(short_or_nightly '--time 2s' '')
expect AndReplayed 1 'bit for bit' replay "$work/small.failure.json"

cat >"$work/crash.textproto" <<'END'
level: "nodes"
repair: true
workload { clients: 4 think: "20ms" mix: ["get 4", "set/px 2"] }
event { at: "600ms" crash: 1 }
event { at: "3s" start: 1 }
phases { faults: "4s" grace: "500ms" calm: "200ms" }
END
expect TheOraclesOfReplicasAcceptACrash 0 '^passed' run "$work/crash.textproto"
expect VotesAreJudged 1 'FAILED: one chosen value' run "$work/crash.textproto" --bug UnanimousByMajority
expect PlattersAreJudged 1 'FAILED: durable before visible' run "$work/crash.textproto" --bug PromiseNotSynced
expect ClaimsAreJudged 1 'FAILED: reads have a quorum' run "$work/crash.textproto" --bug ReadRoundReused
expect StoresAreJudged 1 'FAILED: the log returns' run "$work/crash.textproto" --bug KeptIsTheNext
expect DelaysAreJudged 1 'FAILED: no gap' run "$work/crash.textproto" --bug WritesAskFewest
expect ReplicasAreCompared 1 'FAILED: replicas converge' run "$work/crash.textproto" --bug ExpiredOnlyIfAsked

cat >"$work/copies.textproto" <<'END'
level: "nodes"
repair: true
consensus { object_max: "4KiB" }
store { segment_size: "64KiB" }
workload { clients: 2 think: "20ms" }
event { at: "600ms" procedure { name: "backup" node: 1 } }
event { at: "700ms" procedure { name: "recover" node: 1 } }
phases { faults: "1s" grace: "500ms" calm: "200ms" }
END
expect AllKeysSurviveRestoreAndRecover 0 'procedure: recover' run "$work/copies.textproto"
expect AChangedKeyIsFound 1 "the key 'op:jobs'" run "$work/copies.textproto" --bug RestoreOmitsDeliveries
expect ARefusedRestoreIsFound 1 'would hold more than' run "$work/copies.textproto" --seed 2 --bug RestoreHasClientLimits

cat >"$work/move.textproto" <<'END'
level: "nodes"
repair: true
workload { clients: 1 think: "100ms" }
event { at: "600ms" mistake { name: "late declaration" node: 1 variant: 5 } }
phases { faults: "1s" grace: "500ms" calm: "200ms" }
END
expect KeysMoveDespiteCrashes 0 'mistake: late declaration' run "$work/move.textproto"
expect InterruptedMovesAreRepeated 0 'All 6 runs passed' campaign "$work/move.textproto" --first-seed 7 --seeds 6 --canary 0 --jobs 1
expect AnOldCopyIsFound 1 'is back after a key move' run "$work/move.textproto" --bug MovedKeysLeftBehind

cat >"$work/tls.textproto" <<'END'
level: "nodes"
repair: true
node { tls_clients: "required" }
workload { clients: 1 think: "100ms" }
event { at: "600ms" procedure { name: "enable-tls" node: 1 } }
event { at: "700ms" procedure { name: "rotate-ca" node: 1 } }
event { at: "800ms" mistake { name: "wrong certificate" node: 2 variant: 0 } }
phases { faults: "45s" grace: "500ms" calm: "200ms" }
END
expect TlsIsSwitchedOnAndEnforced 0 'mistake: wrong certificate' run "$work/tls.textproto"
expect AReloadWithoutEffectIsFound 1 'cannot get a healthy cluster' run "$work/tls.textproto" --bug ReloadKeepsCertificates

cat >"$work/damage.textproto" <<'END'
level: "nodes"
repair: true
storage_damage: true
cluster { shards: 2 }
store { segment_size: "64KiB" }
workload { clients: 2 hashes_of_ten: 3 }
faults {
  crashes { every: "700ms" length_max: "100ms" }
  bit_rot { every: "700ms" }
  lost_writes { every: "1s" }
  misdirected_writes { every: "1s" }
  lost_files { every: "1s" length_max: "300ms" }
  rollbacks { every: "1s" length_max: "300ms" }
  read_errors { every: "2s" length_max: "100ms" }
  misreads { every: "2s" length_max: "100ms" }
}
phases { faults: "3s" grace: "1s" calm: "200ms" }
END
expect DamageIsRepaired 0 'All 6 runs passed' campaign "$work/damage.textproto" --seeds 6 --canary 0 --jobs 1
expect DamageReachesTheDisk 0 'bits flipped.*writes lost.*writes misdirected.*rolled back.*files lost' run "$work/damage.textproto" --seed 3
expect ALogThatIsCutAtDamageIsFound 1 'runs failed' campaign "$work/damage.textproto" --seeds 6 --canary 0 --jobs 1 --bug AttestedDamageCut

cat >"$work/rot.textproto" <<'END'
level: "nodes"
repair: true
storage_damage: true
cluster { shards: 2 }
disk { other_files_per_rot: 8 }
store { segment_size: "64KiB" }
workload { clients: 2 hashes_of_ten: 3 think: "20ms" }
faults { bit_rot { every: "200ms" } }
event { at: "1200ms" procedure { name: "export" node: 1 } }
event { at: "1400ms" procedure { name: "recover" node: 1 } }
phases { faults: "2s" grace: "500ms" calm: "200ms" }
END
expect ADamagedDirectoryIsExportedWithTwoIntactOnes 0 'export /work/data-. /work/data-. /work/data-.: exit code 0' run "$work/rot.textproto" --verbose

cat >"$work/majority.textproto" <<'END'
level: "nodes"
repair: true
storage_damage: true
event { at: "600ms" bit_rot { node: 1 count: 1 } }
event { at: "700ms" bit_rot { node: 2 count: 1 } }
phases { faults: "1s" grace: "500ms" calm: "200ms" }
END
expect DamageToAMajorityIsSkippedWithAWarning 0 'never fired: .* damage to n2' run "$work/majority.textproto"

sed '/^level/d' "$work/small.textproto" >"$work/shards.textproto"
expect ProceduresNeedWholeNodes 2 'level: has to be "nodes"' run "$work/shards.textproto"
sed 's/wrong secret/wrong turn/' "$work/small.textproto" >"$work/unknown.textproto"
expect AnUnknownMistakeIsNamed 2 'unknown.textproto:5:.*wrong secret' run "$work/unknown.textproto"
exit $failed
