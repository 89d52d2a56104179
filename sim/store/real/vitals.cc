#include "sim/store/real/vitals.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>

namespace paxosstore::sim::real {
namespace {

constexpr size_t kShown = 3;
constexpr size_t kLevelAt = 24;  // the offset after "2026-01-31 12:00:00.000 "

}  // namespace

void Vitals::Look(pid_t pid) {
  if (pid == 0) return;
  const std::string process = "/proc/" + std::to_string(pid);
  uint64_t all_pages = 0, pages = 0;
  std::ifstream(process + "/statm") >> all_pages >> pages;
  memory_bytes = std::max(memory_bytes, pages * static_cast<uint64_t>(::getpagesize()));
  std::error_code error;
  uint64_t files = 0;
  for (std::filesystem::directory_iterator it(process + "/fd", error), end; !error && it != end;
       it.increment(error)) {
    ++files;
  }
  open_files = std::max(open_files, files);
}

LogLines CountLogLines(const std::string& log) {
  LogLines lines;
  std::ifstream file(log);
  for (std::string line; std::getline(file, line);) {
    if (line.size() <= kLevelAt) continue;
    const std::string_view rest = std::string_view(line).substr(kLevelAt);
    if (rest.starts_with("warn")) ++lines.warnings;
    if (!rest.starts_with("error") && !rest.starts_with("critical")) continue;
    ++lines.errors;
    if (lines.first_errors.size() < kShown) lines.first_errors.push_back(line);
  }
  return lines;
}

}  // namespace paxosstore::sim::real
