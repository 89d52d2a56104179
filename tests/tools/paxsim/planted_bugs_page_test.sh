#!/usr/bin/env bash
# docs/PLANTED_BUGS.md matches the catalogue and the table. Each bug that the stock campaign misses has a reason, and a
# test that plants it. Usage: planted_bugs_page_test.sh PATH/TO/paxsim, from the source folder.
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

"$paxsim" bugs --document "$work/page" --data sim/store/run/bugs/table.json
holds ThePageIsUpToDate diff "$work/page" docs/PLANTED_BUGS.md
holds EachMissedBugHasAReasonAndATest python3 - <<'PY'
import json, pathlib, re, sys
def words(*patterns):
    paths = [path for pattern in patterns for path in pathlib.Path("tests").rglob(pattern)]
    return {word for path in paths for word in re.findall(r"\w+", path.read_text())}
tests, planted = words("CMakeLists.txt"), words("*.cc", "*.h", "*.sh", "*.py")
for path in pathlib.Path("scenarios/regressions").iterdir():
    planted.update(re.findall(r"Kept for: planted bug (\w+)", path.read_text()))
table = json.load(open("sim/store/run/bugs/table.json"))
wrong = []
for name in re.findall(r"(?m)^PAXOSSTORE_BUG\(k(\w+)", open("core/base/planted_bugs.def").read()):
    row = table.get(name, {})
    if "oracle" in row:
        continue
    if "reason" not in row:
        wrong.append(f"{name}: the table gives no reason")
    if row.get("test") not in tests or not {name, "k" + name} & planted:
        wrong.append(f"{name}: the table names no test that plants it")
sys.exit("\n".join(wrong) or 0)
PY
exit $failed
