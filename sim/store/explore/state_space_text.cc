// Converts moves to text. A stored schedule consists of these texts.
#include <string>

#include "sim/store/explore/state_space.h"

namespace paxosstore::sim {

std::string StateSpace::TextOf(const SentMessage& sent) const {
  return "n" + std::to_string(sent.to + 1) + " hears from n" + std::to_string(sent.from + 1) +
         ": " + ToString(sent.message);
}

std::string StateSpace::Text(const Move& move) const {
  const std::string who = "n" + std::to_string(move.replica + 1);
  switch (move.kind) {
    case Move::Kind::kAsk:
      return who + " is asked";
    case Move::Kind::kDeliver:
      return TextOf(messages_.items[move.which]);
    case Move::Kind::kSync:
      return who + " syncs";
    case Move::Kind::kMark:
      return who + " writes that its newest entry is chosen";
    case Move::Kind::kAlarm:
      return who + " loses patience";
    case Move::Kind::kCrash:
      return who + " loses power" +
             (move.which == 0 ? "" : ", keeps " + std::to_string(move.which) + " unsynced");
    case Move::Kind::kLoseDisk:
      return who + " loses its disk";
    case Move::Kind::kPutAside:
      return who + " puts aside what n" + std::to_string(move.which + 1) + " said";
    case Move::Kind::kRecover:
      return who + " asks what it has voted on";
    case Move::Kind::kRegroup:
      return who + " counts by the next members";
    case Move::Kind::kTakeOver:
      return who + " begins to take over";
    case Move::Kind::kRemove:
      return who + " removes the object";
    case Move::Kind::kSkip:
      return who + " proposes a skip value";
    case Move::Kind::kCollect:
      return who + " removes the tombstone";
  }
  return who;
}

}  // namespace paxosstore::sim
