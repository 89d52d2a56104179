// A source is what a blocking command waits on: the elements of a key, the entries of a stream that
// were not yet delivered to a consumer group, or the entries after an id.
//
// The node that blocks such a command counts the available items of its sources, and runs the
// command when there are any. It counts them with an internal command that clients cannot send.
#ifndef PAXOSSTORE_CORE_MODEL_SOURCES_H_
#define PAXOSSTORE_CORE_MODEL_SOURCES_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/command.h"

namespace paxosstore::model {

// Returns the encoded sources of `command`. Equal sources give equal strings, also across commands.
// REQUIRES: `command` is a blocking command.
std::vector<std::string> SourcesOf(const Command& command);
// Returns whether the command consumes what it reads. XREAD does not, so its entries remain
// available to others.
bool TakesWhatItFinds(const Command& command);

// Returns a read command whose reply has one item for each source (see ParseLevel).
// REQUIRES: `sources` is not empty.
Command LevelsOf(std::vector<std::string> sources);
struct SourceLevel {
  int64_t count = 0;    // available items (streams count up to 100); -1 for a wrong type
  std::string last_id;  // the last id, if the source is a stream
};
SourceLevel ParseLevel(const Reply& item);

// XREAD with $ reads the entries added after the command first arrived. PinStart replaces each $
// with the last id that its stream had then. `levels` are the levels of SourcesOf(command).
void PinStart(Command& command, const std::vector<SourceLevel>& levels);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SOURCES_H_
