// Reads a stream with its consumer groups for remote_keys.h.
#ifndef PAXOSSTORE_NET_ADMIN_REMOTE_STREAM_H_
#define PAXOSSTORE_NET_ADMIN_REMOTE_STREAM_H_

#include "net/admin/remote_keys.h"

namespace paxosstore::admin {

// Like ReadRemoteValue. It holds the stream's pending entries in memory.
// REQUIRES: key.first_piece is the reply of XINFO STREAM.
absl::Status ReadRemoteStream(ReadClient& server, const RemoteKey& key, CommandSink sink);

// Returns whether the last word of such a command is a time that was computed from an idle time.
bool EndsWithInexactTime(const ReadClient::Words& command);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_REMOTE_STREAM_H_
