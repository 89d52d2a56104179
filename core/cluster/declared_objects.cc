#include "core/cluster/declared_objects.h"

#include <algorithm>
#include <utility>

#include "absl/strings/escaping.h"

namespace paxosstore {
namespace {

std::string DeclarationText(const std::string& object) {
  const uint32_t database = DatabaseOfObject(object);
  if (object == ObjectOfDatabase(database)) return "databases: " + std::to_string(database);
  return "prefixes: \"" + absl::CEscape(object.substr(kPrefixMarker.size())) + "\"";
}

}  // namespace

const std::string& ObjectOfDatabase(uint32_t database) {
  static const auto* const names = [] {
    auto* const all = new std::vector<std::string>{std::string(kPrefixMarker)};
    while (all->size() < kDatabases)
      all->push_back(std::string(kDatabaseMarker) + std::to_string(all->size()));
    return all;
  }();
  return names->at(database);
}

uint32_t DatabaseOfObject(std::string_view object) {
  if (!object.starts_with(kDatabaseMarker)) return 0;
  for (uint32_t database = 1; database < kDatabases; ++database) {
    if (object == ObjectOfDatabase(database)) return database;
  }
  return 0;
}

absl::Status DeclaredObjects::Add(std::string object) {
  const bool is_prefix = object.starts_with(kPrefixMarker);
  if (!is_prefix && DatabaseOfObject(object) == 0)
    return absl::InvalidArgumentError("is neither a prefix nor a database");
  if (names_.size() == kCountMax)
    return absl::InvalidArgumentError("at most 64 prefixes and databases can be declared");
  if (object.size() > kPrefixMarker.size() + kPrefixBytesMax)
    return absl::InvalidArgumentError("a prefix is longer than 256 bytes");
  if (is_prefix && object.find_first_of("{}*", kPrefixMarker.size()) != object.npos) {
    return absl::InvalidArgumentError(
        "a prefix is plain text, such as \"rq:\", without '*' and without the braces of a tag");
  }
  for (const std::string& other : names_) {
    if (is_prefix ? object.starts_with(other) || other.starts_with(object) : object == other) {
      return absl::InvalidArgumentError("`" + DeclarationText(object) + "` overlaps `" +
                                        DeclarationText(other) + "`; keep only one of them");
    }
  }
  const auto position = std::ranges::upper_bound(names_, object);
  names_.insert(position, std::move(object));
  return absl::OkStatus();
}

std::string_view DeclaredObjects::Merged(std::string_view object) const {
  for (const std::string_view name : names_) {
    if (name.starts_with(kPrefixMarker) && object.starts_with(name.substr(kPrefixMarker.size())))
      return name;
  }
  return object;
}

bool DeclaredObjects::Uses(std::string_view object) const {
  return IsDeclaredObject(object) ? std::ranges::count(names_, object) > 0
                                  : Merged(object) == object;
}

std::string ToString(const DeclaredObjects& declared) {
  std::string text = "{ ";
  for (const std::string& name : declared.names()) text += DeclarationText(name) + " ";
  return text + "}";
}

}  // namespace paxosstore
