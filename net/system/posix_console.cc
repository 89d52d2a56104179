#include "net/system/posix_console.h"

#include <unistd.h>

#include <cstdio>
#include <ctime>
#include <iostream>

namespace paxosstore::net {
namespace {

// The C library locks the stream during fwrite.
bool WriteAndFlush(std::FILE* stream, std::string_view text) {
  if (text.empty()) return true;
  return std::fwrite(text.data(), 1, text.size(), stream) == text.size() &&
         std::fflush(stream) == 0;
}

}  // namespace

bool PosixConsole::Print(std::string_view text) { return WriteAndFlush(stdout, text); }

bool PosixConsole::PrintError(std::string_view text) { return WriteAndFlush(stderr, text); }

std::optional<std::string> PosixConsole::ReadLine(bool secret) {
  if (secret && IsTerminal(Channel::kInput)) {
    const char* const typed = getpass("");
    if (typed == nullptr) return std::nullopt;
    return typed;
  }
  std::string line;
  if (!std::getline(std::cin, line)) return std::nullopt;
  return line;
}

bool PosixConsole::IsTerminal(Channel channel) const {
  if (channel == Channel::kInput) return isatty(STDIN_FILENO) != 0;
  return isatty(channel == Channel::kOutput ? STDOUT_FILENO : STDERR_FILENO) != 0;
}

Duration PosixConsole::UtcOffsetAt(WallTime time) const {
  const std::time_t seconds = time.ms / 1000;
  std::tm local{};
  return localtime_r(&seconds, &local) == nullptr ? Duration() : Seconds(local.tm_gmtoff);
}

}  // namespace paxosstore::net
