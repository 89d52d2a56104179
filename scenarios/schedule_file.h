// Reads and writes schedules that the explorer has found. Each schedule is one text file.
#ifndef PAXOSSTORE_SCENARIOS_SCHEDULE_FILE_H_
#define PAXOSSTORE_SCENARIOS_SCHEDULE_FILE_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/explore/schedule.h"

namespace paxosstore::scenarios {

inline constexpr char kScheduleEnding[] = ".schedule.textproto";

// Returns the text of the file: `remarks` as comment lines, then the part that ParseSchedule reads.
std::string WriteSchedule(const sim::Schedule& schedule, const std::vector<std::string>& remarks);

// Errors name `file`, the line and the field.
absl::StatusOr<sim::Schedule> ParseSchedule(std::string_view text, const std::string& file);
absl::StatusOr<sim::Schedule> LoadSchedule(const std::string& path);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_SCHEDULE_FILE_H_
