// paxosctl log verify: checks that everything written to a log is readable.
#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "net/admin/data_directory.h"
#include "storage/inspect/verify_log.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using nlohmann::ordered_json;

constexpr size_t kObjectsShown = 20;

constexpr char kVerifyFooter[] =
    R"(paxosctl reads the whole log and compares all checksums. A starting node mostly reads less: it has summaries of
older parts. The verdict is what the node would find if it read everything:
  sound      all checksums are right, and nothing is missing
  torn tail  the last write was not finished when the node stopped. The next start removes it
  damaged    data is unreadable that had been written completely. paxosctl names the objects with records
             there; an object is a key, or all keys that share a {tag}
  given up   (of a segment) damaged, but the node knows this, or does not need the segment any more

Exit codes: 0 sound or a torn tail, 1 damaged, 2 bad usage or an unreadable file.)";

constexpr char kTorn[] =
    R"(torn tail: %s, offset %u: a write that was not finished when the node stopped. The next start removes it.
There is nothing to do.
)";

constexpr char kWhatNext[] = R"(
What next: the other nodes have everything that was acknowledged, and serve without this node. Check the disk
first (dmesg, smartctl). Then start the node on this directory. It repairs its data from the other nodes, or logs
why it cannot. Keep this directory: on an empty one the node would have to copy everything.
)";

const char* VerdictOf(const LogReport& report) {
  if (!report.damages.empty()) return "damaged";
  return report.torn() ? "torn tail" : "sound";
}

std::string SegmentVerdict(const LogReport& report, const SegmentReport& segment) {
  if (std::ranges::count(report.damages, segment.file, &Damage::file) > 0) return "damaged";
  if (segment.damaged) return "given up";
  return segment.torn ? "torn tail" : "sound";
}

void PrintSegments(System& system, const LogReport& report) {
  TextTable table({"segment", "file", "records", "bytes", "verdict"});
  for (const SegmentReport& segment : report.segments) {
    table.Add({ToString(segment.segment), segment.file, std::to_string(segment.records),
               std::to_string(segment.end), SegmentVerdict(report, segment)});
  }
  Print(system, "%s\n", table.Text());
}

std::string ObjectsText(const Objects& objects) {
  std::string text;
  size_t shown = 0;
  for (const auto& [name, damaged] : objects) {
    if (shown == kObjectsShown) {
      return text + absl::StrFormat(" and %u more (--json has them all)", objects.size() - shown);
    }
    text += (shown++ == 0 ? "" : ", ") + Printable(name) + (damaged ? " (damaged)" : "");
  }
  return text.empty() ? "none that can be identified" : text;
}

void PrintDamage(System& system, const Damage& damage) {
  if (damage.file.empty()) {
    Print(system, "damaged: %s\n", damage.what);
    return;
  }
  Print(system, "damaged: %s: offset %u to %u: %s\n  objects with records there: %s\n", damage.file,
        damage.from, damage.until, damage.what, ObjectsText(damage.objects));
}

void PrintTorn(System& system, const std::string& folder, const SegmentReport& last) {
  if (system.files().LockHolder(folder).has_value()) {
    Print(system, "sound: a running node is appending to %s, offset %u\n", last.file, last.end);
  } else {
    Print(system, kTorn, last.file, last.end);
  }
}

void PrintReport(System& system, const std::string& folder, const LogReport& report) {
  if (!report.segments.empty()) PrintSegments(system, report);
  for (const Damage& damage : report.damages) PrintDamage(system, damage);
  if (!report.damages.empty()) {
    Print(system, "%s", kWhatNext);
  } else if (report.torn()) {
    PrintTorn(system, folder, report.segments.back());
  } else {
    Print(system, "sound%s\n", report.segments.empty() ? ": no record has been written here" : "");
  }
}

ordered_json DamageJson(const Damage& damage) {
  ordered_json objects = ordered_json::array();
  for (const auto& [name, damaged] : damage.objects) {
    objects.push_back({{"object", name}, {"damaged", damaged}});
  }
  return {{"file", damage.file},
          {"from", damage.from},
          {"until", damage.until},
          {"what", damage.what},
          {"objects", objects}};
}

void PrintJson(System& system, const std::string& folder, const LogReport& report) {
  ordered_json json = {{"folder", folder}, {"verdict", VerdictOf(report)}};
  json["segments"] = ordered_json::array();
  for (const SegmentReport& segment : report.segments) {
    json["segments"].push_back({{"segment", segment.segment.value()},
                                {"file", segment.file},
                                {"records", segment.records},
                                {"bytes", segment.end},
                                {"verdict", SegmentVerdict(report, segment)}});
  }
  json["damages"] = ordered_json::array();
  for (const Damage& damage : report.damages) json["damages"].push_back(DamageJson(damage));
  Print(system, "%s", JsonLine(json));
}

absl::StatusOr<int> Verify(System& system, const Flags& flags, const ShardFiles& shard) {
  ASSIGN_OR_RETURN(const LogReport report, shard.file.empty()
                                               ? VerifyLog(shard.disk)
                                               : VerifySegment(shard.disk, shard.file));
  if (flags.json) {
    PrintJson(system, shard.folder, report);
  } else {
    PrintReport(system, shard.folder, report);
  }
  return report.damages.empty() ? kSound : kDamaged;
}

}  // namespace

void AddLogVerify(System& system, const CliCommand& log) {
  const auto flags = std::make_shared<Flags>();
  const CliCommand verify = log.Add("verify", "Reads a whole log and verifies its checksums");
  AddFlags(verify, flags.get());
  verify.Footer(kVerifyFooter);
  verify.Runs([&system, flags] {
    return ForEachShard(system, *flags,
                        [&](const ShardFiles& shard) { return Verify(system, *flags, shard); });
  });
}

}  // namespace paxosstore::admin
