// The results of checking a file with histories, for the text and the page.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CHECK_REPORT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CHECK_REPORT_H_

#include <paxsim/evidence.h>
#include <paxsim/search.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace paxsim::reports {

struct CheckedKey {
  std::string name;  // empty: the file has only this key
  size_t operations = 0;
  paxsim::Verdict verdict = paxsim::Verdict::kUndecided;
  std::string layer;     // the layer that decided, or gave up
  uint64_t took_us = 0;  // to decide; without the time to find evidence
  Evidence evidence{};   // of a violation; nothing guilty: not found in time. If undecided:
                         // `why` may have the reason
};

struct CheckReport {
  std::string file;
  std::string format;
  std::string about;     // the run of the history: "scenario steady, seed 7"; may be empty
  uint64_t budget = 0;   // steps for each key
  uint64_t took_us = 0;  // for all keys, including the time to find evidence
  std::vector<CheckedKey> keys;
  std::string commit = "unknown";  // the commit that the checker was built from
};

struct CheckTotals {
  // A violation if any key has one; otherwise undecided if any key is.
  paxsim::Verdict verdict = paxsim::Verdict::kLinearizable;
  size_t operations = 0;
  size_t linearizable = 0, violated = 0, undecided = 0;  // keys
  std::map<std::string, size_t> decided_by;              // keys by layer
};

CheckTotals TotalsOf(const CheckReport& report);

// "linearizable", "NOT linearizable", "undecided"
const char* InWords(paxsim::Verdict verdict);

// The reason as a sentence without a full stop, also if the evidence has none.
std::string Explanation(const Evidence& evidence);

// With more keys than this, linearizable keys are counted but not listed.
inline constexpr size_t kListedKeysMax = 20;

// One key: a line with the verdict; for a violation also the reason and a drawing. Nothing for a
// linearizable key if it is the only one, or one of many (kListedKeysMax).
std::string CheckedKeyText(const CheckedKey& key, size_t keys);

// The last line: verdict and totals.
std::string CheckSummary(const CheckReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CHECK_REPORT_H_
