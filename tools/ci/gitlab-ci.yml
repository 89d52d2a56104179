# Campaigns in GitLab: copy to .gitlab-ci.yml, or include it from there.
#
# On each push: all tests, a short campaign, and a comparison with the previous commit. In scheduled pipelines (Build >
# Pipeline schedules): a long campaign in five shards. README.md explains the build cache, the seeds and the known failures.
stages: [build, campaign, report]

default:
  image: debian:12

.cached:
  stage: build
  cache:
    key: ccache-$CI_JOB_NAME
    paths: [build/ccache]
    when: always
  before_script:
    - tools/setup
    - git config --global --add safe.directory "$PWD"

tests:
  extends: .cached
  rules:
    - if: $CI_PIPELINE_SOURCE == "push"
  timeout: 2h 30m
  script:
    - tools/ci/build dev
    - tools/test --output-junit tests.xml
  artifacts:
    when: always
    reports:
      junit: build/dev/tests.xml

build:
  extends: .cached
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" || $CI_PIPELINE_SOURCE == "schedule"
  script:
    # Both commits are built at the same path, so the cache has the previous one from its own pipeline.
    - git checkout --detach "$CI_COMMIT_BEFORE_SHA" && tools/ci/build dev paxsim paxsim-guest && cp -r build/dev/bin build/before
      || echo "The previous commit cannot be built, so this one is compared with itself"
    - git checkout "$CI_COMMIT_SHA"
    - tools/ci/build dev paxsim paxsim-guest
    - test -d build/before || cp -r build/dev/bin build/before
  artifacts:
    paths:
      - build/dev/bin/paxsim
      - build/before
    expire_in: 2 days

.campaign:
  stage: campaign
  needs: [build]
  before_script:
    - tools/setup
    - first=$((CI_PIPELINE_IID * 100000000 + 1))
  artifacts:
    when: always
    paths: [out/campaign]
    expire_in: 30 days

short:
  extends: .campaign
  rules:
    - if: $CI_PIPELINE_SOURCE == "push"
  script:
    - build/dev/bin/paxsim campaign scenarios --time 5m --first-seed "$first" --out out/campaign
      --known tools/ci/known --fail-on new --fail-fast
    - build/dev/bin/paxsim campaign scenarios/upgrades --seeds 125 --first-seed "$((first + 50000000))"
      --known tools/ci/known --fail-on new --guest "all=$PWD/build/before/paxsim-guest"
    - build/dev/bin/paxsim compare build/before/paxsim steady --seeds 40 --first-seed "$((first + 60000000))"
      --budget messages=5%,syncs=5%,p99=10%
  artifacts:
    reports:
      junit: out/campaign/junit.xml

shard:
  extends: .campaign
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel: 5
  # The runner may allow less: its maximum job timeout counts too.
  timeout: 5h 45m
  # 1: a failure was found. The merged report says so; anything else is broken.
  allow_failure:
    exit_codes: [1]
  script:
    - build/dev/bin/paxsim campaign scenarios --time 5h --first-seed "$first" --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL"
      --out out/campaign --known tools/ci/known --fail-on new

properties:
  extends: .cached
  stage: campaign
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 2h 30m
  script:
    - tools/ci/build dev sim_properties_test
    - tools/ci/properties 3600 build/dev/tests/sim_properties_test '--gtest_filter=StoreProperty.*'

merge:
  stage: report
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: always
  needs: [build, shard]
  before_script:
    - tools/setup
  script:
    - build/dev/bin/paxsim merge out/campaign --known tools/ci/known --fail-on new
  artifacts:
    when: always
    paths: [out/campaign]
    expire_in: 90 days
    reports:
      junit: out/campaign/junit.xml
