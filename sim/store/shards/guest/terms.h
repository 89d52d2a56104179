// Converts the store's types to the messages of guest.proto, and back.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_TERMS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_TERMS_H_

#include "absl/status/status.h"
#include "core/messages/request.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/shards/guest/guest.pb.h"

namespace paxosstore::sim {

// The version of guest.proto. It is incremented when a change makes an older simulator incompatible
// with a newer guest, or the other way round.
inline constexpr uint32_t kGuestProtocol = 1;

// Returns the newest version of the wire protocol (core/wire) that both this build and the other
// process support. `speaks_upto` is the newest version that the other process reports.
uint16_t CommonWireVersion(uint32_t speaks_upto);

void ToMessage(const absl::Status& status, guest::Status* out);
absl::Status FromMessage(const guest::Status& in);

void ToMessage(const AcceptorState& state, guest::State* out);
void ToMessage(const LogState& state, guest::Object* out);
void ToMessage(const Result& result, guest::Result* out);
void ToMessage(const Request& request, guest::Submit* out);
void ToMessage(const ShardStats& stats, guest::Done* out);
std::string BytesOf(const Configuration& members);

// The following functions decode the messages of guest.proto into the store's types. They CHECK
// that the input is well-formed, because it comes from one of our own binaries.
ValuePtr ValueFrom(const std::string& bytes);
Configuration MembersFrom(const std::string& bytes, Configuration initial_members = {});
AcceptorState FromMessage(const guest::State& in);
LogState FromMessage(const guest::Object& in);
Result FromMessage(const guest::Result& in);
Request FromMessage(const guest::Submit& in);
// Extracts the shard's counters from a guest's response, omitting those that this build does not
// know.
ShardStats StatsFrom(const guest::Done& in);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_TERMS_H_
