// The Console of a production process: the file descriptors 0, 1 and 2.
#ifndef PAXOSSTORE_NET_SYSTEM_POSIX_CONSOLE_H_
#define PAXOSSTORE_NET_SYSTEM_POSIX_CONSOLE_H_

#include <optional>
#include <string>
#include <string_view>

#include "core/runtime/system.h"

namespace paxosstore::net {

// The texts that several threads print at the same time are not mixed.
class PosixConsole : public Console {
 public:
  bool Print(std::string_view text) override;
  bool PrintError(std::string_view text) override;
  std::optional<std::string> ReadLine(bool secret) override;
  bool IsTerminal(Channel channel) const override;
  Duration UtcOffsetAt(WallTime time) const override;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SYSTEM_POSIX_CONSOLE_H_
