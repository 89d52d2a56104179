#include <paxsim/observers.h>

namespace paxsim {
namespace {

constexpr std::string_view kChangeVerbs[] = {"starts",    "serves", "loses power",
                                             "is killed", "stops",  "refuses to start",
                                             "is paused", "resumes"};
static_assert(std::size(kChangeVerbs) == static_cast<size_t>(NodeChange::kResumes) + 1);

}  // namespace

std::string InWords(NodeChange change, std::string_view why) {
  return std::string(kChangeVerbs[static_cast<size_t>(change)]) +
         (why.empty() ? "" : ": " + std::string(why));
}

}  // namespace paxsim
