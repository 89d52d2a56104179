#include "reports/campaign/known_failures.h"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "reports/campaign/outputs.h"
#include "sim/campaign/campaign.h"

namespace paxosstore::paxsim {

absl::StatusOr<KnownFailures> KnownFailures::Load(const std::string& folder) {
  const std::string path = FilesIn(folder).json;
  std::ifstream file(path);
  if (!file.good()) {
    return absl::NotFoundError(path +
                               ": cannot be read; expected the --out directory of a campaign");
  }
  const nlohmann::json json = nlohmann::json::parse(file, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object() || !json.contains("groups") || !json["groups"].is_array()) {
    return absl::InvalidArgumentError(path + ": is not the summary of a campaign");
  }
  KnownFailures known;
  known.folder_ = folder;
  for (const nlohmann::json& group : json["groups"]) {
    const auto signature = group.find("signature");
    if (signature == group.end() || !signature->is_string())
      return absl::InvalidArgumentError(path + ": groups: a group has no signature");
    known.signatures_.insert(signature->get<std::string>());
  }
  return known;
}

bool KnownFailures::AnyNew(const reports::CampaignReport& report) const {
  return std::ranges::any_of(report.groups, [this](const reports::FailureGroup& group) {
    // Signatures cannot distinguish one crash or hang from another, so these always count as new.
    return !signatures_.contains(group.signature) || !HasEnded(*group.runs.front().failure);
  });
}

std::string KnownFailures::Compare(const reports::CampaignReport& report) const {
  std::set<std::string> gone = signatures_;
  std::string text;
  for (const reports::FailureGroup& group : report.groups) {
    text += absl::StrFormat("  %s: %s\n", gone.erase(group.signature) > 0 ? "known" : "new  ",
                            group.signature);
  }
  for (const std::string& signature : gone) text += "  gone : " + signature + "\n";
  return "compared with " + folder_ + (text.empty() ? ": no failure in either\n" : ":\n" + text);
}

}  // namespace paxosstore::paxsim
