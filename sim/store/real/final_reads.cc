#include "sim/store/real/final_reads.h"

#include <chrono>
#include <thread>
#include <utility>

#include "sim/store/real/node_connection.h"

namespace paxosstore::sim::real {
namespace {

constexpr Duration kFinalReadTimeout = Seconds(5);
constexpr std::chrono::milliseconds kPause{50};

}  // namespace

FinalReads::FinalReads(const std::vector<Address>& nodes, const sim::CommandMaker* commands,
                       SharedHistory* history)
    : commands_(commands), history_(history), name_(history->NewName()) {
  for (const Address& node : nodes) connections_.push_back(MakeConnection(node));
}

std::optional<model::Reply> FinalReads::Read(size_t node, uint32_t object,
                                             const model::Command& command, Instant deadline) {
  const SharedHistory::Handle handle = history_->Start(object, name_, ++reads_, command);
  do {
    Answer answer = connections_[node]->Ask(WordsOf(command), kFinalReadTimeout);
    if (answer.kind == Answer::Kind::kReply && FateOf(answer.reply) == sim::Fate::kOk) {
      history_->EndOk(handle, answer.reply);
      return std::move(answer.reply);
    }
    std::this_thread::sleep_for(kPause);
  } while (history_->clock().now() < deadline);
  history_->EndWithout(handle, sim::Fate::kNotDone);
  return std::nullopt;
}

std::optional<FinalReads::Difference> FinalReads::Compare(uint32_t object,
                                                          const model::Command& command,
                                                          Instant deadline) {
  std::optional<model::Reply> first;
  for (size_t node = 0; node < connections_.size(); ++node) {
    std::optional<model::Reply> reply = Read(node, object, command, deadline);
    const std::string who = "node " + std::to_string(node + 1);
    if (!reply.has_value()) return Difference{who + " does not answer: " + Text(command), true};
    if (!first.has_value()) first = reply;
    if (*reply == *first) continue;
    return Difference{Text(command) + ": node 1 says " + ToString(*first) + ", " + who + " says " +
                      ToString(*reply)};
  }
  return std::nullopt;
}

std::optional<FinalReads::Difference> FinalReads::FindDifference(uint32_t object,
                                                                 Instant deadline) {
  std::optional<Difference> difference;
  for (const model::Command& command : commands_->MakeRead(object)) {
    do {
      difference = Compare(object, command, deadline);
    } while (difference.has_value() && history_->clock().now() < deadline);
    if (difference.has_value()) break;
  }
  return difference;
}

}  // namespace paxosstore::sim::real
