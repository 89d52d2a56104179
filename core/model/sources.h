// A source is what a blocking command waits on: the elements of a key, the entries of a stream that
// were not yet delivered to a consumer group, or the entries after an id.
//
// The node that blocks such a command counts the available items of its sources, and runs the
// command when there are any. It counts them with an internal command that clients cannot send.
#ifndef PAXOSSTORE_CORE_MODEL_SOURCES_H_
#define PAXOSSTORE_CORE_MODEL_SOURCES_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"

namespace paxosstore::model {

// Returns the sources that a blocking command waits on (keys, or positions in streams), each
// encoded as a string. Equal sources give equal strings, also across commands. REQUIRES: `command`
// is a blocking command.
std::vector<std::string> SourcesOf(const Command& command);
// Returns the key of a source that comes from SourcesOf. The result points into `source`.
std::string_view KeyOfSource(std::string_view source);
// Returns whether `source` belongs to a consumer group. Its waiters fail if their key is removed.
bool IsSourceOfGroup(std::string_view source);
// Returns whether the command consumes what it reads. XREAD does not, so its entries remain
// available to others.
bool TakesWhatItFinds(const Command& command);

// Returns an internal read command that counts the items available in each of `sources`, which come
// from SourcesOf. Its reply has one item for each source (see ParseLevel). REQUIRES: `sources` is
// not empty.
Command LevelsOf(std::vector<std::string> sources);
struct SourceLevel {
  // The number of items that a blocked command could take now, or -1 if the key has the wrong type.
  // Stream entries are counted only up to 100.
  int64_t count = 0;
  std::string last_id;  // the stream's last entry id; empty if the key is not a stream
};
// Decodes one item of the reply to a LevelsOf command.
SourceLevel ParseLevel(const Reply& item);

// Replaces each id "$" in an XREAD command with its stream's last id from `levels`, so that retries
// read the entries added since the command first arrived. `levels` has one item for each of
// SourcesOf(command). Other commands are left unchanged.
void PinStart(Command& command, const std::vector<SourceLevel>& levels);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SOURCES_H_
