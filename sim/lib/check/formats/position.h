// Error messages with a position in a file.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FORMATS_POSITION_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FORMATS_POSITION_H_

#include <cstddef>
#include <string>
#include <string_view>

#include "absl/status/status.h"

namespace paxsim {

// Returns an error with the message "FILE:LINE:COLUMN: what" for the byte `offset` of `text`. Lines
// and columns start at 1.
absl::Status ErrorAt(const std::string& file, std::string_view text, size_t offset,
                     std::string_view what);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FORMATS_POSITION_H_
