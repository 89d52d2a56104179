#include "sim/lib/reports/campaign/known_failures.h"

#include <paxsim/campaign.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/campaign/outputs.h"
#include "sim/lib/shrink/signature.h"

namespace paxsim {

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
  for (const nlohmann::json& run : json.value("stored_runs", nlohmann::json::array())) {
    if (run.contains("signature") && run["signature"].is_string())
      known.signatures_.insert(run["signature"].get<std::string>());
  }
  return known;
}

bool KnownFailures::Has(const Failure& failure) const {
  // Signatures cannot distinguish one crash or hang from another.
  return HasEnded(failure) && signatures_.contains(SignatureOf(failure));
}

void KnownFailures::Tolerate(reports::CampaignReport* report) const {
  for (reports::FailureGroup& group : report->groups)
    group.tolerated = Has(*group.runs.front().failure);
  for (reports::StoredRun& run : report->stored_runs)
    run.tolerated = run.ended && (run.known || signatures_.contains(run.signature));
}

std::string KnownFailures::Compare(const reports::CampaignReport& report) const {
  std::set<std::string> gone = signatures_;
  std::string text;
  for (const reports::FailureGroup& group : report.groups) {
    gone.erase(group.signature);
    text += absl::StrFormat("  %s: %s\n", Has(*group.runs.front().failure) ? "known" : "new  ",
                            group.signature);
  }
  for (const reports::StoredRun& run : report.stored_runs) {
    if (gone.erase(run.signature) > 0) text += "  known: " + run.signature + "\n";
  }
  for (const std::string& signature : gone) text += "  gone : " + signature + "\n";
  return "compared with " + folder_ + (text.empty() ? ": no failure in either\n" : ":\n" + text);
}

}  // namespace paxsim
