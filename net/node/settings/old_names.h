// Settings and scenario fields that were renamed, moved or removed. A file that still has the old
// name is refused, and the error says what has become of the field.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_

#include <string>

#include "google/protobuf/descriptor.h"

namespace paxosstore::settings {

// Returns a hint to append to the parser's `error` about an unknown field in a file of message type
// `file`: the field's new name or place, such as " It is store.segment_size", or that the field was
// removed. Returns an empty string if there is no hint.
std::string WhereItIsNow(const std::string& error, const google::protobuf::Descriptor& file);

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_
