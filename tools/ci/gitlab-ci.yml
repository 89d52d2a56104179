# Campaigns in GitLab: copy to .gitlab-ci.yml, or include it from there.
#
# On each push a short one; in scheduled pipelines (Build > Pipeline schedules) a long one in five shards. Each pipeline takes
# seeds that no other has had: number n of the project begins at n * 100,000,000 + 1. Running a failed job again takes the
# same seeds again.
stages: [build, campaign, report]

default:
  image: debian:12

build:
  stage: build
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" || $CI_PIPELINE_SOURCE == "schedule"
  script:
    - tools/build dev paxsim
  artifacts:
    paths:
      - build/dev/bin/paxsim
      - build/dev/bin/paxsim_planted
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
      --out out/campaign

properties:
  stage: campaign
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 2h 30m
  script:
    - tools/build dev sim_properties_test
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
    - build/dev/bin/paxsim merge out/campaign
  artifacts:
    when: always
    paths: [out/campaign]
    expire_in: 90 days
    reports:
      junit: out/campaign/junit.xml
