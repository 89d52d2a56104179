#include "net/node/version.h"

#include "storage/log/file_format.h"

namespace paxosstore {

std::string FullVersion() {
  return std::string(kVersion) + " (commit " + kCommit + ", data format " +
         std::to_string(storage::kDataFormat) + ")";
}

}  // namespace paxosstore
