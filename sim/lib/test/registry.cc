#include "sim/lib/test/registry.h"

#include <map>
#include <set>

#include "absl/strings/str_split.h"

// The linker defines the bounds of the section in which PAXSIM_SOMETIMES lists its names.
extern "C" __attribute__((weak)) const char __start_paxsim_branches[], __stop_paxsim_branches[];

namespace paxsim {
namespace {

std::map<std::string, std::shared_ptr<const TestCase>>& Tests() {
  static auto* const tests = new std::map<std::string, std::shared_ptr<const TestCase>>;
  return *tests;
}

}  // namespace

const TestCase& RegisterTest(std::string name, SimBody body, Options options) {
  return *(Tests()[name] = std::make_shared<TestCase>(name, std::move(body), std::move(options)));
}

absl::StatusOr<std::vector<NamedCase>> RegisteredTests::Find(
    const std::vector<std::string>& names) const {
  std::vector<NamedCase> found;
  std::string all;
  for (const auto& [name, test] : Tests()) {
    if (names.empty()) found.push_back({name, test});
    all += "\n  " + name;
  }
  if (all.empty()) return absl::NotFoundError("this program has no PAXSIM_TEST");
  for (const std::string& wanted : names) {
    const size_t before = found.size();
    for (const auto& [name, test] : Tests()) {
      if (name == wanted || name.starts_with(wanted + ".")) found.push_back({name, test});
    }
    if (found.size() == before)
      return absl::NotFoundError("no test is called " + wanted + "; the tests are:" + all);
  }
  return found;
}

std::vector<PointInfo> RegisteredTests::RareBranches() const {
  const absl::string_view section(
      __start_paxsim_branches,
      static_cast<size_t>(__stop_paxsim_branches - __start_paxsim_branches));
  const std::set<absl::string_view> names = absl::StrSplit(section, '\0', absl::SkipEmpty());
  std::vector<PointInfo> branches;
  for (const absl::string_view name : names) branches.push_back({{name.data(), name.size()}, ""});
  return branches;
}

}  // namespace paxsim
