// Settings and scenario fields that were renamed, moved or removed. A file that still has the old
// name is refused, and the error says what has become of the field.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_

#include <string>

#include "google/protobuf/descriptor.h"

namespace paxosstore::settings {

// `error` is the error of the parser for a file of type `file`. If it is about an unknown field
// that now has another name or place, returns for example " It is store.segment_size". If the field
// was removed, says so. Otherwise returns an empty string.
std::string WhereItIsNow(const std::string& error, const google::protobuf::Descriptor& file);

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_OLD_NAMES_H_
