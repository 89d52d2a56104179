#include "sim/lib/reports/campaign/outputs.h"

#include <filesystem>

#include "core/base/status_macros.h"
#include "sim/lib/os/replace_file.h"
#include "sim/lib/reports/campaign/json.h"
#include "sim/lib/reports/campaign/junit.h"
#include "sim/lib/reports/campaign/page.h"

namespace paxsim {

namespace fs = std::filesystem;

reports::CampaignFiles FilesIn(const std::string& folder) {
  if (folder.empty()) return {};
  const auto in = [&folder](const char* name) { return (fs::path(folder) / name).string(); };
  return {folder, in("report.html"), in("junit.xml"), in("summary.json")};
}

absl::Status WriteOutputs(const reports::CampaignReport& report, const std::string& folder) {
  const reports::CampaignFiles files = FilesIn(folder);
  RETURN_IF_ERROR(ReplaceFile(files.page, reports::CampaignPage(report)));
  RETURN_IF_ERROR(ReplaceFile(files.junit, reports::JUnitXml(report)));
  return ReplaceFile(files.json, reports::CampaignJson(report));
}

}  // namespace paxsim
