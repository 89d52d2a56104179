#include "net/server/command_rights.h"

#include <algorithm>

namespace paxosstore::net {
namespace {

constexpr CommandRights kCommandRights[] = {
    {"acl|whoami", UserRole::kRead},
    {"auth", UserRole::kRead},
    {"client|getname", UserRole::kRead},
    {"client|id", UserRole::kRead},
    {"client|info", UserRole::kRead},
    {"client|list", UserRole::kRead},
    {"client|no-touch", UserRole::kRead},
    {"client|once", UserRole::kWrite},
    {"client|reply", UserRole::kRead},
    {"client|setinfo", UserRole::kRead},
    {"client|setname", UserRole::kRead},
    {"client|token", UserRole::kRead},
    {"cluster|info", UserRole::kRead},
    {"cluster|keyslot", UserRole::kRead},
    {"cluster|members", UserRole::kRead},
    {"cluster|myid", UserRole::kRead},
    {"cluster|nodes", UserRole::kRead},
    {"cluster|shards", UserRole::kRead},
    {"cluster|slots", UserRole::kRead},
    {"command", UserRole::kRead},
    {"command|count", UserRole::kRead},
    {"command|docs", UserRole::kRead},
    {"command|getkeys", UserRole::kRead},
    {"command|info", UserRole::kRead},
    {"command|list", UserRole::kRead},
    {"dbsize", UserRole::kRead},
    {"discard", UserRole::kRead},
    {"echo", UserRole::kRead},
    {"exec", UserRole::kRead},
    {"hello", UserRole::kRead},
    {"hscan", UserRole::kRead, NamedBy::kFirstArgument},
    {"info", UserRole::kRead},
    {"keys", UserRole::kRead, NamedBy::kPatterns},
    {"multi", UserRole::kRead},
    {"ping", UserRole::kRead},
    {"psubscribe", UserRole::kRead, NamedBy::kPatterns},
    {"publish", UserRole::kWrite, NamedBy::kFirstArgument},
    {"pubsub|channels", UserRole::kRead, NamedBy::kPatterns},
    {"pubsub|numpat", UserRole::kRead},
    {"pubsub|numsub", UserRole::kRead, NamedBy::kAllArguments},
    {"pubsub|shardchannels", UserRole::kRead, NamedBy::kPatterns},
    {"pubsub|shardnumsub", UserRole::kRead, NamedBy::kAllArguments},
    {"punsubscribe", UserRole::kRead},
    {"quit", UserRole::kRead},
    {"randomkey", UserRole::kRead, NamedBy::kServer},
    {"readonly", UserRole::kRead},
    {"readwrite", UserRole::kRead},
    {"reset", UserRole::kRead},
    {"scan", UserRole::kRead, NamedBy::kMatchOption},
    {"script|exists", UserRole::kRead},
    {"script|load", UserRole::kRead},
    {"select", UserRole::kRead},
    {"spublish", UserRole::kWrite, NamedBy::kFirstArgument},
    {"ssubscribe", UserRole::kRead, NamedBy::kAllArguments},
    {"subscribe", UserRole::kRead, NamedBy::kAllArguments},
    {"sunsubscribe", UserRole::kRead},
    {"time", UserRole::kRead},
    {"unsubscribe", UserRole::kRead},
    {"unwatch", UserRole::kRead},
    {"wait", UserRole::kRead},
    {"watch", UserRole::kRead, NamedBy::kAllArguments},
};
static_assert(std::ranges::is_sorted(kCommandRights, {}, &CommandRights::name));

}  // namespace

const CommandRights* FindCommandRights(std::string_view name) {
  const auto* const row = std::ranges::lower_bound(kCommandRights, name, {}, &CommandRights::name);
  return row != std::end(kCommandRights) && row->name == name ? row : nullptr;
}

}  // namespace paxosstore::net
