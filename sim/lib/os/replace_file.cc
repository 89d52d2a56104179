#include "sim/lib/os/replace_file.h"

#include <filesystem>
#include <fstream>

namespace paxsim {

namespace fs = std::filesystem;

absl::Status ReplaceFile(const std::string& path, const std::string& contents) {
  std::error_code ignored, error;
  const fs::file_status status = fs::symlink_status(path, ignored);
  const bool in_place = fs::exists(status) && !fs::is_regular_file(status);
  const std::string draft = in_place ? path : path + ".new";
  std::ofstream out(draft, std::ios::binary);
  out << contents;
  out.close();
  if (out.good() && !in_place) fs::rename(draft, path, error);
  if (out.good() && !error) return absl::OkStatus();
  if (!in_place) fs::remove(draft, ignored);
  return absl::UnavailableError(path + ": cannot be written");
}

}  // namespace paxsim
