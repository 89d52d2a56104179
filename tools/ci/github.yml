# Campaigns in GitHub Actions: copy to .github/workflows/campaigns.yml.
#
# On each push a short one, by night a long one in five shards. Each run takes seeds that no other has had: run number r
# begins at r * 100,000,000 + 1. Running a failed job again takes the same seeds again.
name: campaigns

on:
  push:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      long:
        description: The long one, as by night
        type: boolean
        default: false

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  short:
    if: github.event_name == 'push' || (github.event_name == 'workflow_dispatch' && !inputs.long)
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    permissions:
      contents: read
      checks: write
    steps:
      - name: What a bare image lacks for the checkout
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          fetch-depth: 2
      - name: Build
        run: tools/build dev paxsim
      - name: Campaign
        run: |
          first=$((GITHUB_RUN_NUMBER * 100000000 + 1))
          build/dev/bin/paxsim campaign scenarios --time 5m --first-seed "$first" --out out/campaign | tee campaign.txt
      - name: Nodes of this commit beside nodes of the one before
        run: |
          git config --global --add safe.directory "$PWD"
          git worktree add ../before HEAD^
          (cd ../before && tools/build dev paxsim-guest)
          build/dev/bin/paxsim campaign rolling_upgrade rolling_downgrade mixed_for_long moves_while_upgrading \
            parts_move_while_upgrading --seeds 125 --guest "all=$(realpath ../before)/build/dev/bin/paxsim-guest" | tee -a campaign.txt
      - name: Job summary
        if: always()
        run: |
          { echo '```'; tail -n 100 campaign.txt || echo 'no campaign was run'; echo '```'; } >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: campaign
          path: out/campaign
          retention-days: 30
      - uses: mikepenz/action-junit-report@v6
        if: always()
        with:
          check_name: campaign
          report_paths: out/campaign/junit.xml

  build:
    if: github.event_name == 'schedule' || (github.event_name == 'workflow_dispatch' && inputs.long)
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - run: tools/build dev paxsim
      - name: Pack
        # Artifacts forget who may be executed; a tar does not.
        run: tar -czf paxsim.tar.gz build/dev/bin/paxsim build/dev/bin/paxsim_planted
      - uses: actions/upload-artifact@v7
        with:
          name: paxsim
          path: paxsim.tar.gz
          retention-days: 2

  properties:
    if: github.event_name == 'schedule' || (github.event_name == 'workflow_dispatch' && inputs.long)
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 150
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - run: tools/build dev sim_properties_test
      - name: The store's properties, with new seeds
        run: tools/ci/properties 3600 build/dev/tests/sim_properties_test '--gtest_filter=StoreProperty.*'

  shard:
    needs: build
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 350
    strategy:
      # One red shard is no reason to end the others.
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5]
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          name: paxsim
      - run: |
          tools/setup
          tar -xzf paxsim.tar.gz
      - name: Campaign
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: |
          first=$((GITHUB_RUN_NUMBER * 100000000 + 1))
          build/dev/bin/paxsim campaign scenarios --time 5h --first-seed "$first" --shard "$SHARD" --out out/campaign
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: out/campaign
          retention-days: 7

  merge:
    needs: [build, shard]
    # A red shard is what there is to report.
    if: always() && needs.build.result == 'success'
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    permissions:
      contents: read
      checks: write
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          name: paxsim
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
          path: out/campaign
      - run: |
          tools/setup
          tar -xzf paxsim.tar.gz
      - name: Merge
        run: build/dev/bin/paxsim merge out/campaign | tee campaign.txt
      - name: Job summary
        if: always()
        run: |
          { echo '```'; tail -n 100 campaign.txt || echo 'nothing was merged'; echo '```'; } >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: campaign
          path: out/campaign
          retention-days: 90
      - uses: mikepenz/action-junit-report@v6
        if: always()
        with:
          check_name: campaign by night
          report_paths: out/campaign/junit.xml
