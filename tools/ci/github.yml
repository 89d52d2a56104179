# Campaigns in GitHub Actions: copy to .github/workflows/campaigns.yml.
#
# On each push: all tests, a short campaign, and a comparison with the previous commit. By night: a long campaign in five
# shards. README.md explains the build cache, the seeds and the known failures.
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

# The container's user does not own the checkout, and the build asks git for the commit.
env:
  GIT_CONFIG_COUNT: 1
  GIT_CONFIG_KEY_0: safe.directory
  GIT_CONFIG_VALUE_0: "*"

defaults:
  run:
    shell: bash

jobs:
  tests:
    if: github.event_name == 'push' || (github.event_name == 'workflow_dispatch' && !inputs.long)
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 150
    permissions:
      contents: read
      checks: write
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - uses: actions/cache/restore@v5
        with:
          path: build/ccache
          key: ccache-tests-${{ github.sha }}
          restore-keys: ccache-tests-
      - run: tools/ci/build dev
      - uses: actions/cache/save@v5
        with:
          path: build/ccache
          key: ccache-tests-${{ github.sha }}
      - name: All tests, with the regressions
        run: tools/test --output-junit tests.xml
      - uses: mikepenz/action-junit-report@v6
        if: always()
        with:
          check_name: tests
          report_paths: build/dev/tests.xml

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
          fetch-depth: 0
      - uses: actions/cache/restore@v5
        with:
          path: build/ccache
          key: ccache-paxsim-${{ github.sha }}
          restore-keys: ccache-paxsim-
      - name: Build the previous commit and this one
        # Both are built at the same path, so the cache has the previous commit from its own run.
        run: |
          if git checkout --detach "${{ github.event.before }}" && tools/ci/build dev paxsim paxsim-guest
          then cp -r build/dev/bin build/before
          else echo "::warning::The previous commit cannot be built, so this one is compared with itself"
          fi
          git checkout "$GITHUB_SHA"
          tools/ci/build dev paxsim paxsim-guest
          test -d build/before || cp -r build/dev/bin build/before
      - uses: actions/cache/save@v5
        with:
          path: build/ccache
          key: ccache-paxsim-${{ github.sha }}
      - name: Campaign, nodes of both commits in one cluster, and costs of both commits
        run: |
          first=$((GITHUB_RUN_NUMBER * 100000000 + 1))
          build/dev/bin/paxsim campaign scenarios --time 5m --first-seed "$first" --out out/campaign \
            --known tools/ci/known --fail-on new --fail-fast | tee campaign.txt
          build/dev/bin/paxsim campaign scenarios/upgrades --seeds 125 --first-seed "$((first + 50000000))" \
            --known tools/ci/known --fail-on new --guest "all=$PWD/build/before/paxsim-guest" | tee -a campaign.txt
          build/dev/bin/paxsim compare build/before/paxsim steady --seeds 40 --first-seed "$((first + 60000000))" \
            --budget messages=5%,syncs=5%,p99=10% | tee -a campaign.txt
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
      - uses: actions/cache/restore@v5
        with:
          path: build/ccache
          key: ccache-paxsim-${{ github.sha }}
          restore-keys: ccache-paxsim-
      - run: tools/ci/build dev paxsim
      - name: Pack
        # Artifacts forget who may be executed; a tar does not.
        run: tar -czf paxsim.tar.gz build/dev/bin/paxsim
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
      - uses: actions/cache/restore@v5
        with:
          path: build/ccache
          key: ccache-tests-${{ github.sha }}
          restore-keys: ccache-tests-
      - run: tools/ci/build dev sim_properties_test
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
          build/dev/bin/paxsim campaign scenarios --time 5h --first-seed "$first" --shard "$SHARD" --out out/campaign \
            --known tools/ci/known --fail-on new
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
        run: build/dev/bin/paxsim merge out/campaign --known tools/ci/known --fail-on new | tee campaign.txt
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
