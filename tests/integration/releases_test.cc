// What a release has written and said is understood for ever: docs/OPERATIONS.md, "Releases".
#include <gtest/gtest.h>

#include <cstdint>
#include <fstream>
#include <regex>
#include <string>
#include <vector>

#include "core/wire/codec.h"
#include "core/wire/frame.h"
#include "net/node/version.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

std::string Range(uint32_t oldest, uint32_t newest) {
  const std::string end = std::to_string(newest);
  return oldest == newest ? end : std::to_string(oldest) + " to " + end;
}

static_assert(kOldestPeerDataFormat == storage::kOldestDataFormat);

struct Release {
  std::string row;
  uint32_t newest_protocol = 0;
  uint32_t newest_format = 0;
};

std::vector<Release> Releases() {
  const std::regex row(R"(\| \d+\.\d+\.\d+ \| (?:\d+ to )?(\d+) \| [^|]+ \| (?:\d+ to )?(\d+) \|)");
  std::ifstream document("docs/OPERATIONS.md");
  std::vector<Release> releases;
  for (std::string line; std::getline(document, line);) {
    std::smatch part;
    if (!std::regex_match(line, part, row)) continue;
    releases.push_back({line, static_cast<uint32_t>(std::stoul(part[1])),
                        static_cast<uint32_t>(std::stoul(part[2]))});
  }
  return releases;
}

TEST(ReleasesTest, TheLastRowIsThisProgram) {
  ASSERT_FALSE(Releases().empty()) << "run from the source root";
  EXPECT_EQ(Releases().back().row,
            "| " + std::string(kVersion) + " | " + SpokenVersions() + " | " +
                Range(storage::kOldestDataFormat, storage::kDataFormat) + " | " +
                Range(storage::kOldestDataFormat, storage::kDataFormat) + " |");
}

TEST(ReleasesTest, EveryReleaseIsStillUnderstood) {
  for (const Release& release : Releases()) {
    EXPECT_GE(release.newest_protocol, kOldestProtocolVersion) << release.row;
    EXPECT_GE(release.newest_format, storage::kOldestDataFormat) << release.row;
  }
}

}  // namespace
}  // namespace paxosstore
