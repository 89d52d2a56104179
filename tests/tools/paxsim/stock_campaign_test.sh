#!/usr/bin/env bash
# The stock campaign finds the planted bugs, and nothing without them. Usage: stock_campaign_test.sh PATH/TO/paxsim
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

holds ASmallCampaignFindsNothing "$paxsim" campaign scenarios --seeds "$(short_or_nightly 25 1000)" --out "$work/stock"
holds OraclesJudgeTheirShares python3 tests/tools/paxsim/oracle_shares.py "$work/stock/summary.json"

# The seeds in sim/store/run/bugs/table.json still find their bugs. If a change has moved them, the first 100 seeds must find about as
# many bugs as they did when the table was measured. The short form searches for some frequent bugs, and must find them all.
frequent=AcceptNotSynced,AdoptsNothing,AnsweredWhenProposed,DurableBeforeSync,QuorumIsHalf,ReadWithoutMajority,UnchangedNotRemembered
holds PlantedBugsAreFound "$paxsim" bugs --seeds 100 $(short_or_nightly "--bug $frequent" --verify)
exit $failed
