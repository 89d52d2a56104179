// The progress bar that long commands draw on a terminal.
#ifndef PAXOSSTORE_SIM_OS_PROGRESS_BAR_H_
#define PAXOSSTORE_SIM_OS_PROGRESS_BAR_H_

#include <cstddef>
#include <cstdint>
#include <string>

namespace paxosstore::paxsim {

// Returns a bar such as "[####......]" that is filled to the given fraction.
inline std::string ProgressBar(uint64_t thousandths) {
  constexpr size_t kBarWidth = 30;
  const size_t full = kBarWidth * thousandths / 1000;
  return "[" + std::string(full, '#') + std::string(kBarWidth - full, '.') + "]";
}

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_OS_PROGRESS_BAR_H_
