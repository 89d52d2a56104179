// Reads the keys of a server as the commands that would recreate them. It uses only commands of
// Redis 7.0, so it reads Redis, Valkey and this store alike. Collections are read in pieces.
#ifndef PAXOSSTORE_NET_ADMIN_REMOTE_KEYS_H_
#define PAXOSSTORE_NET_ADMIN_REMOTE_KEYS_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "net/admin/read_client.h"

namespace paxosstore::admin {

struct RemoteKey {
  bool exists() const { return type != "none"; }
  // Returns whether both Redis and this store have the key's type.
  bool HasCommonType() const;

  std::string name;
  std::string type;            // the reply of TYPE
  int64_t expires_at_ms = -1;  // in Unix milliseconds; negative if the key does not expire
  model::Reply first_piece = {};
};

// Visits the names of all keys of the client's database, page by page. A name may be repeated.
absl::Status ScanRemoteKeys(ReadClient& server,
                            absl::FunctionRef<absl::Status(const std::vector<std::string>&)> visit);
// Returns one item for each of `names`, in two round trips.
absl::StatusOr<std::vector<RemoteKey>> OpenRemoteKeys(ReadClient& server,
                                                      const std::vector<std::string>& names);

using CommandSink = absl::FunctionRef<absl::Status(ReadClient::Words)>;
// Passes `sink` the commands that create the value of `key`, without its expiry time. The elements
// of a hash or a set come in any order, and may be repeated. REQUIRES: key.HasCommonType().
absl::Status ReadRemoteValue(ReadClient& server, const RemoteKey& key, CommandSink sink);

// Returns a hash of the value of `key` that does not depend on the kind of server. It leaves out
// the idle times of a stream's consumers and pending entries. REQUIRES: key.HasCommonType().
absl::StatusOr<uint64_t> DigestRemoteValue(ReadClient& server, const RemoteKey& key);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_REMOTE_KEYS_H_
