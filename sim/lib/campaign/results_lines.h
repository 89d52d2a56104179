// One line of a results file: JSON with the checksum of the line as its last field. So torn and
// damaged lines are detected, and `jq` and `grep` can still read the file.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_LINES_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_LINES_H_

#include <paxsim/run_record.h>

#include <string>
#include <string_view>
#include <variant>

#include "absl/status/statusor.h"
#include "sim/lib/campaign/header.h"

namespace paxsim {

// Encodes `header` as a line, without the trailing newline.
std::string HeaderLine(const CampaignHeader& header);
// Encodes `run` as a checksummed JSON line, without the trailing newline. Invalid UTF-8 becomes
// U+FFFD.
std::string RunLine(const RunRecord& run);

using ResultsLine = std::variant<CampaignHeader, RunRecord>;
// Decodes one line of a results file into a header or a run record. Returns DataLoss if the
// checksum does not match. Returns InvalidArgument, naming the field, if the line is intact but not
// understood, for example because another version of paxsim wrote it.
absl::StatusOr<ResultsLine> ParseLine(std::string_view line);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_LINES_H_
