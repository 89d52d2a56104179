#include "tools/paxosctl/output.h"

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>

#include "absl/strings/escaping.h"
#include "absl/strings/str_format.h"

namespace paxosstore::admin {
namespace {

using Rows = std::vector<std::vector<std::string>>;

struct Column {
  size_t width = 0;
  bool numbers = true;
};

Column ColumnOf(const Rows& rows, size_t index) {
  Column column;
  for (const auto& row : rows) {
    const std::string& cell = row[index];
    column.width = std::max(column.width, cell.size());
    if (&row == &rows.front()) continue;
    column.numbers = column.numbers && !cell.empty() && std::isdigit(cell.front()) != 0;
  }
  return column;
}

}  // namespace

std::string TextTable::Text() const {
  std::vector<std::string> lines(rows_.size());
  for (size_t c = 0; c < rows_.front().size(); ++c) {
    const Column column = ColumnOf(rows_, c);
    for (size_t r = 0; r < rows_.size(); ++r) {
      const std::string& cell = rows_[r][c];
      const std::string room(column.width - cell.size(), ' ');
      if (c > 0) lines[r] += "  ";
      lines[r] += column.numbers ? room + cell : cell + room;
    }
  }
  std::string text;
  for (const std::string& line : lines) {
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return text;
}

std::string Size(uint64_t bytes) {
  if (bytes < 1024) return std::to_string(bytes) + " B";
  const char* unit = "KiB";
  double size = static_cast<double>(bytes) / 1024;
  for (const char* larger : {"MiB", "GiB", "TiB"}) {
    if (size < 1024) break;
    size /= 1024;
    unit = larger;
  }
  return absl::StrFormat("%.1f %s", size, unit);
}

std::string Printable(std::string_view name) {
  return absl::Utf8SafeCHexEscape({name.data(), name.size()});
}

std::string JsonLine(const nlohmann::ordered_json& json) {
  return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace paxosstore::admin
