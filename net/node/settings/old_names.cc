#include "net/node/settings/old_names.h"

#include <algorithm>
#include <string_view>

namespace paxosstore::settings {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

struct Renamed {
  std::string_view before, now;
};
constexpr Renamed kRenamed[] = {
    {"sweep_every", "anti_entropy_every"},
    {"sweep_objects", "anti_entropy_objects"},
    {"census_rate", "inventory_rate"},
    {"copy_piece_bytes", "copy_piece_size"},
    {"copy_bytes_per_second", "copy_rate"},
    {"segment_kib", "segment_size"},
    {"group_bytes_max", "group_max"},
    {"zero_chunk_bytes", "zero_chunk_size"},
    {"founders", "initial_members"},
    {"pass_on", "forward"},
    {"mend_link", "restore_link"},
    {"answered_within", "within"},
    {"answered_share", "share"},
};

// Returns the path of the field `name`, such as "store.segment_size", or an empty string if neither
// the message nor its sub-messages have such a field. Repeated sub-messages are searched only if
// `in_repeated` is set. REQUIRES: no message type contains itself.
std::string PathOf(const std::string& name, const Descriptor& message, bool in_repeated) {
  if (message.FindFieldByName(name) != nullptr) return name;
  for (int i = 0; i < message.field_count(); ++i) {
    const FieldDescriptor& field = *message.field(i);
    if (field.message_type() == nullptr || (field.is_repeated() && !in_repeated)) continue;
    const std::string path = PathOf(name, *field.message_type(), in_repeated);
    if (!path.empty()) return field.name() + "." + path;
  }
  return {};
}

}  // namespace

std::string WhereItIsNow(const std::string& error, const Descriptor& file) {
  constexpr std::string_view kUnknown = "has no field named \"";
  const size_t at = error.find(kUnknown);
  if (at == std::string::npos) return {};
  const size_t begin = at + kUnknown.size();
  std::string name = error.substr(begin, error.find('"', begin) - begin);
  if (name == "groups")
    return " Sets of shards are no longer supported; any slots can move without them";
  const auto* renamed = std::ranges::find(kRenamed, std::string_view(name), &Renamed::before);
  const bool was_renamed = renamed != std::end(kRenamed);
  if (was_renamed) name = renamed->now;
  // The fields of repeated messages have common names, such as "node". A misplaced field with such
  // a name would get a misleading hint.
  const std::string path = PathOf(name, file, /*in_repeated=*/was_renamed);
  return path.empty() ? "" : " It is " + path;
}

}  // namespace paxosstore::settings
