// What the commands for streams and for their consumer groups share.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STREAMS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STREAMS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {

using Id = StreamValue::Id;
inline constexpr Id kLastId = {UINT64_MAX, UINT64_MAX};

// Parses "5-1", or "5" with the number `sequence`.
std::optional<Id> ToId(const std::string& text, uint64_t sequence = 0);
// Like ToId, but declares the command malformed if `text` is no id.
Id ParseId(Call& call, const std::string& text, uint64_t sequence = 0);
// Returns the first id of a range, or with `is_end` its last. `text` may also be "-", "+" or "(id".
Id ParseBound(Call& call, const std::string& text, bool is_end);

// Returns the ids of up to `count` entries after the id `after`, or of all if `count` is not
// positive.
std::vector<Id> IdsAfter(const StreamValue& stream, Id after, int64_t count);
Reply IdReply(Id id);
// Returns the entries with these ids. One that was deleted has no fields.
Reply EntriesReply(const StreamValue& stream, const std::vector<Id>& ids);
// Parses "STREAMS key... id..." at `at` into pairs of a key and an id.
std::vector<std::pair<std::string, std::string>> ParseStreams(Call& call, size_t at);

// Returns the group that argument `at` + 1 names in the stream that argument `at` names. If it is
// missing, fails the command and returns null. The key of a subcommand is at 1, and its error
// differs.
const StreamValue::Group* FindGroup(Call& call, size_t at);
// Returns how many entries were ever added up to the group's position, or nullopt if deletions hide
// that. The group's own counter, if it is usable, is `behind` entries behind that position.
std::optional<uint64_t> EntriesRead(const StreamValue& stream, const StreamValue::Group& group,
                                    uint64_t behind);
// Returns the time that has passed since `then`. It is 0 at a replica that does not know the time.
TimeRange IdleSince(Call& call, TimeRange then);
// Returns whether the pending entry `id`, delivered at `then`, has been idle for `idle_min` ms. If
// the times leave that open, it depends on whether the list `seen` names the entry, or is a choice
// if `seen` is null.
bool IsIdle(Call& call, Id id, TimeRange then, int64_t idle_min, const Reply* seen);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STREAMS_H_
