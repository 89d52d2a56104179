#include "core/messages/request.h"

#include <algorithm>

namespace paxosstore {

bool MayWrite(const Request& request) {
  return std::ranges::any_of(request.commands, &model::Command::MayWrite);
}

uint64_t BytesOf(const Request& request) {
  uint64_t bytes = 0;
  for (const model::Command& command : request.commands) {
    for (const std::string& arg : command.args) bytes += arg.size();
  }
  return bytes;
}

bool MayWait(const Request& request) {
  return request.waiter != 0 && request.commands.size() == 1 &&
         request.commands[0].WaitMs().has_value();
}

std::string_view ToString(Outcome outcome) {
  switch (outcome) {
    case Outcome::kOk:
      return "ok";
    case Outcome::kRefused:
      return "refused";
    case Outcome::kExpired:
      return "expired";
    case Outcome::kUnknown:
      return "unknown";
  }
  return "?";
}

}  // namespace paxosstore
