#include "sim/store/nodes/operator/key_batch.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

enum class BatchType : uint8_t { kString, kHash, kList, kSet, kSortedSet, kStream, kTable, kCount };

// The expiry time of the keys that have one, in Unix milliseconds: the start of the year 2100.
constexpr int64_t kBatchExpiry = 4'102'444'800'000;
constexpr size_t kKeysOfPipeline = 32;

BatchType TypeOfBatchKey(uint32_t key) {
  return static_cast<BatchType>(key % static_cast<uint32_t>(BatchType::kCount));
}

bool BatchKeyExpires(uint32_t key) { return key % 3 == 0; }

bool IsErrorReply(const model::Reply& reply) { return reply.kind == model::Reply::Kind::kError; }

bool IsOverloadReply(const model::Reply& reply) {
  return IsErrorReply(reply) && reply.text.starts_with("OVERLOADED");
}

// Sends each command after the reply to the previous one. Returns the replies up to the first
// command that gets none.
std::vector<model::Reply> AskInTurn(OperatorDesk& desk, const Endpoint& to,
                                    const std::vector<CommandWords>& commands) {
  std::vector<model::Reply> replies;
  for (const CommandWords& command : commands) {
    std::vector<model::Reply> one = Ask(desk, to, {command});
    if (one.empty()) break;
    replies.push_back(std::move(one.front()));
  }
  return replies;
}

}  // namespace

std::string KeyBatch::NameOf(uint32_t key) const { return prefix_ + std::to_string(key); }

std::string KeyBatch::ValueOf(uint32_t key) const { return "<" + NameOf(key) + ">"; }

// A repetition of these commands, even a late one, leaves the value and the expiry time in place.
std::vector<CommandWords> KeyBatch::WritesOf(uint32_t key) const {
  const std::string name = NameOf(key), value = ValueOf(key);
  std::vector<CommandWords> commands;
  switch (TypeOfBatchKey(key)) {
    case BatchType::kHash:
      commands.push_back({"HSET", name, "field", value});
      break;
    case BatchType::kList:
      commands.push_back({"RPUSH", name, "first", value});
      break;
    case BatchType::kSet:
      commands.push_back({"SADD", name, "other", value});
      break;
    case BatchType::kSortedSet:
      commands.push_back({"ZADD", name, "1.5", value});
      break;
    case BatchType::kStream:
      commands.push_back({"XADD", name, "*", "field", value});
      break;
    case BatchType::kTable:
      commands.push_back({"TABLE.CREATE", name, "id", "INT64", "KEY", "text", "TEXT"});
      commands.push_back({"TABLE.UPSERT", name, "id", "7", "text", value});
      break;
    default:
      commands.push_back({"SET", name, value, "KEEPTTL"});
  }
  if (BatchKeyExpires(key)) commands.push_back({"PEXPIREAT", name, std::to_string(kBatchExpiry)});
  return commands;
}

std::vector<CommandWords> KeyBatch::ReadsOf(uint32_t key) const {
  const std::string name = NameOf(key);
  const CommandWords by_type[] = {
      {"GET", name},       {"HGETALL", name},           {"LRANGE", name, "0", "-1"},
      {"SMEMBERS", name},  {"ZRANGE", name, "0", "-1"}, {"XRANGE", name, "-", "+"},
      {"TABLE.SCAN", name}};
  return {by_type[static_cast<size_t>(TypeOfBatchKey(key))], {"PEXPIRETIME", name}};
}

void KeyBatch::Offer(OperatorDesk& desk, std::optional<NodeId> only, CommandsOf commands_of,
                     Accept accept, std::vector<uint32_t>* pending) {
  std::vector<NodeId> nodes = only ? std::vector{*only} : AnsweringNodes(desk.cluster());
  if (nodes.empty()) return;
  const auto first = static_cast<ptrdiff_t>(desk.Draw("operator's node").Below(nodes.size()));
  std::ranges::rotate(nodes, nodes.begin() + first);
  for (const NodeId node : nodes) {
    std::vector<uint32_t> left;
    const Endpoint address = desk.cluster().status().AddressOf(node);
    bool answers = true;
    size_t slow_keys_left = kKeysOfPipeline;
    for (size_t from = 0; from < pending->size(); from += kKeysOfPipeline) {
      const size_t to = std::min(pending->size(), from + kKeysOfPipeline);
      std::vector<CommandWords> commands;
      std::vector<size_t> bounds = {0};  // the index of each key's first command, and the end
      for (size_t i = from; i < to; ++i) {
        for (CommandWords& words : commands_of((*pending)[i])) commands.push_back(std::move(words));
        bounds.push_back(commands.size());
      }
      const Replies replies = answers ? Ask(desk, address, commands) : Replies();
      answers = replies.size() == commands.size();
      const auto at = [&](size_t i) {
        return replies.begin() + static_cast<ptrdiff_t>(bounds[i - from]);
      };
      for (size_t i = from; i < to; ++i) {
        const uint32_t key = (*pending)[i];
        Replies own = bounds[i - from + 1] > replies.size() ? Replies() : Replies(at(i), at(i + 1));
        // A pipeline alone can overflow the short queues that some runs have.
        if (slow_keys_left > 0 && std::ranges::any_of(own, IsOverloadReply)) {
          own = AskInTurn(desk, address, commands_of(key));
          const bool helps = own.size() == bounds[i - from + 1] - bounds[i - from] &&
                             std::ranges::none_of(own, IsOverloadReply);
          slow_keys_left = helps ? slow_keys_left - 1 : 0;
          if (!helps) own.clear();
        }
        if (own.empty() || !accept(key, own)) left.push_back(key);
      }
    }
    *pending = std::move(left);
  }
}

void KeyBatch::Complete(OperatorDesk& desk, const std::string& goal, std::optional<NodeId> only,
                        CommandsOf commands_of, Accept accept) const {
  std::vector<uint32_t> pending = keys_;
  std::string refusal = "no reply";
  const auto note = [&](uint32_t key, const Replies& replies) {
    if (accept(key, replies)) return true;
    refusal = NameOf(key) + ": " + ToString(model::Reply::Array(replies));
    return false;
  };
  Insist(desk, goal, [&] {
    Offer(desk, only, commands_of, note, &pending);
    return pending.empty() ? absl::OkStatus() : absl::UnavailableError(refusal);
  });
}

KeyBatch KeyBatch::Write(OperatorDesk& desk, uint32_t count, const std::string& prefix) {
  KeyBatch batch;
  // The number of the event is unique, since each fiber resumes in an event of its own.
  desk.Sleep(Microseconds(1));
  batch.prefix_ = prefix + std::to_string(desk.cluster().moment().event) + ":";
  std::vector<uint32_t> pending(count);
  std::iota(pending.begin(), pending.end(), 0);
  const auto accept = [&batch](uint32_t key, const Replies& replies) {
    // TABLE.CREATE fails if an earlier attempt has created the table.
    const auto first = replies.begin() + (TypeOfBatchKey(key) == BatchType::kTable ? 1 : 0);
    if (std::any_of(first, replies.end(), IsErrorReply)) return false;
    if (BatchKeyExpires(key) && replies.back().integer != 1) return false;
    batch.keys_.push_back(key);
    return true;
  };
  Offer(
      desk, std::nullopt, [&batch](uint32_t key) { return batch.WritesOf(key); }, accept, &pending);
  batch.complete_ = pending.empty();
  return batch;
}

void KeyBatch::Verify(OperatorDesk& desk, const char* oracle, const std::string& occasion,
                      std::optional<NodeId> only) const {
  const auto accept = [&](uint32_t key, const Replies& replies) {
    // If the key is missing or has another type, the first read may fail for good.
    const bool is_wrong =
        replies[0].text.starts_with("WRONGTYPE") || replies[1] == model::Reply::Integer(-2);
    if (!is_wrong && std::ranges::any_of(replies, IsErrorReply)) return false;
    desk.cluster().tally(oracle).Judged();
    const std::string value = ToString(replies[0]);
    if (is_wrong || value.find(ValueOf(key)) == value.npos ||
        replies[1].integer != (BatchKeyExpires(key) ? kBatchExpiry : -1)) {
      desk.cluster().judge().Fail(oracle, occasion + ", the acknowledged key " + NameOf(key) +
                                              " has the value " + value + " and the expiry time " +
                                              ToString(replies[1]));
    }
    return true;
  };
  Complete(
      desk, "read its keys " + occasion, only, [this](uint32_t key) { return ReadsOf(key); },
      accept);
}

void KeyBatch::Destroy(OperatorDesk& desk) const {
  const auto commands_of = [this](uint32_t key) {
    return std::vector<CommandWords>{key % 2 == 0
                                         ? CommandWords{"DEL", NameOf(key)}
                                         : CommandWords{"SET", NameOf(key), "overwritten"}};
  };
  Complete(desk, "destroy its keys", std::nullopt, commands_of,
           [](uint32_t, const Replies& replies) { return !IsErrorReply(replies[0]); });
}

std::optional<std::string> KeyBatch::FindMissingFrom(const std::string& text) const {
  for (const uint32_t key : keys_) {
    if (text.find(ValueOf(key)) == text.npos) return NameOf(key);
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
