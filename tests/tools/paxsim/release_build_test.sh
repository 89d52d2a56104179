#!/usr/bin/env bash
# usage: release_build_test.sh PAXSIM
#
# Builds the preset release. It must contain no planted bugs, and must repeat the runs of PAXSIM, in which they are switched off.
set -euxo pipefail
tools/build release paxsim paxosstored
release=build/release/bin
[[ "$(nm -C "$1" | grep -c internal_planted_bug)" != 0 ]]
[[ "$(nm -C $release/paxsim $release/paxosstored | grep -c internal_planted_bug)" == 0 ]]
[[ "$($release/paxsim run steady --bug AcceptNotSynced 2>&1)" == *"contains no planted bugs"* ]]
$release/paxsim campaign scenarios --seeds 300 --rerun 1 --rerun-with "$1"
