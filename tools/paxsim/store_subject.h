// The store as the program under test: its scenario files and its stored failures.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_STORE_SUBJECT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_STORE_SUBJECT_H_

#include <paxsim/case.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim {

// The values of the flags that change every run of a scenario. An empty value changes nothing.
struct CaseFlags {
  std::string buggify;
  std::string bug;
  std::vector<std::string> guests;
};

// All cases of this subject are of the class sim::StoreCase.
class StoreSubject final : public sim::Subject {
 public:
  // Sets the flags that Find applies to its cases. Before such a case runs, the caller must check
  // that the bug exists and that the guests can start.
  void set_flags(CaseFlags flags) { flags_ = std::move(flags); }

  // Each name is a file, a directory or the name of a built-in scenario.
  absl::StatusOr<std::vector<sim::NamedCase>> Find(
      const std::vector<std::string>& names) const override;
  std::vector<sim::PointInfo> RareBranches() const override;
  std::string DefinitionOf(const sim::Case& scenario) const override;
  StoredCase Store(const Case& scenario) const override;
  absl::StatusOr<std::shared_ptr<const Case>> Restore(const StoredCase& stored,
                                                      const std::string& file) const override;

 private:
  CaseFlags flags_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_STORE_SUBJECT_H_
