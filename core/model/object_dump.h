// The dump of an object: the commands that replace all its keys (rebuild.h), for backups.
//
// The commands are cut into batches that each fit one transaction. A batch has, for each command,
// the number of its words as a varint, and then each word as a varint length and its bytes.
// Equal states give equal batches.
#ifndef PAXOSSTORE_CORE_MODEL_OBJECT_DUMP_H_
#define PAXOSSTORE_CORE_MODEL_OBJECT_DUMP_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/command.h"

namespace paxosstore::model {

class Keyspace;

// The data format that the cluster must use before the DumpObject command may be sent. A node of an
// older version closes the connection if that command is forwarded to it.
inline constexpr uint32_t kDataFormatOfObjectDumps = 13;
// The data format that the cluster must use before the DumpPage command may be sent.
inline constexpr uint32_t kDataFormatOfDumpPages = 15;

// Returns an internal read command that dumps `object` as batches of commands that recreate it.
// It reads the batches from index `first` on, as many as fit in `bytes_max` (possibly none).
// The reply is an error if a table is malformed, or else an array of:
//   an integer: 1 if more batches follow, else 0
//   an integer: the checksum of the batches before `first`, as ExtendChecksum computes it from 0
//   the batches
// The checksum tells a reader whether the batches that it already has belong to the same state.
Command DumpObject(std::string object, uint64_t first, uint64_t bytes_max);

// Returns an internal read command that asks for one page of a dump of `object`. All pages come
// from one snapshot, which a replica keeps for the backup with the id `backup`
// (core/replica/requests/open_dumps.h). `checksum` covers the batches of the earlier pages, and is
// 0 for the first page. The reply has the form of DumpObject's. The command must be alone in its
// request, or follow a MoveMarker.
Command DumpPage(std::string object, int64_t backup, uint64_t checksum);
bool IsDumpPage(const Command& command);

// Dumps `keys` in pages that have the form of DumpObject's reply. Passes each page except the last
// to `visit`, and returns the last. If `visit` returns false, the result must be discarded.
Reply DumpInPages(Keyspace& keys, absl::FunctionRef<bool(Reply page)> visit);

// Returns the checksum of a sequence of strings, given the checksum of all but its last string.
uint64_t ExtendChecksum(uint64_t checksum, std::string_view bytes);

// Encodes commands, each a list of words, as one batch.
std::string EncodeBatch(const std::vector<std::vector<std::string>>& commands);
// Decodes one batch of an object's dump into its commands, each a list of words. Returns nullopt if
// `batch` is malformed, or has a command that no dump contains.
std::optional<std::vector<std::vector<std::string>>> DecodeBatch(std::string_view batch);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_OBJECT_DUMP_H_
