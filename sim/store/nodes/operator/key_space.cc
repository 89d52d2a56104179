#include "sim/store/nodes/operator/key_space.h"

#include <algorithm>
#include <numeric>
#include <vector>

#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

constexpr uint32_t kDatabasesRead = 16;
constexpr size_t kCommandsOfPipeline = 64;

// Other errors, such as MOVED and OVERLOADED, may be gone at another node or time.
bool IsFinalReply(const Reply& reply) {
  return reply.kind != Reply::Kind::kError || reply.text.starts_with("ERR") ||
         reply.text.starts_with("BUSYGROUP");
}

// Sends the commands whose indexes are in `pending` to `node`, and stores their replies. Returns
// the indexes of those without a final reply.
std::vector<size_t> AskPending(OperatorDesk& desk, NodeId node, uint32_t database,
                               const std::vector<CommandWords>& commands,
                               const std::vector<size_t>& pending, std::vector<Reply>* replies) {
  std::vector<size_t> left;
  size_t at_once = kCommandsOfPipeline;
  for (size_t from = 0; from < pending.size();) {
    const size_t count = std::min(at_once, pending.size() - from);
    std::vector<CommandWords> pipeline = {{"SELECT", std::to_string(database)}};
    for (size_t i = 0; i < count; ++i) pipeline.push_back(commands[pending[from + i]]);
    std::vector<Reply> got =
        Ask(desk, desk.cluster().status().AddressOf(node), pipeline, Seconds(30));
    got.resize(pipeline.size(), Reply::Error("no reply"));
    for (size_t i = 0; i < count; ++i, ++from) {
      const Reply& reply = (*replies)[pending[from]] = got[got[0] == Reply::Ok() ? i + 1 : 0];
      if (!IsFinalReply(reply)) left.push_back(pending[from]);
      // A pipeline alone can overflow the short queues that some runs have.
      if (reply.text.starts_with("OVERLOADED") && at_once > 1) --at_once;
    }
  }
  return left;
}

// Returns the final reply to each command. The commands may run in any order, and repeatedly.
std::vector<Reply> AskUntilAnswered(OperatorDesk& desk, uint32_t database,
                                    const std::vector<CommandWords>& commands) {
  std::vector<Reply> replies(commands.size());
  std::vector<size_t> pending(commands.size());
  std::iota(pending.begin(), pending.end(), 0);
  Insist(desk, "use all keys of database " + std::to_string(database), [&] {
    pending = AskPending(desk, DrawMember(desk), database, commands, pending, &replies);
    for (const NodeId node : AnsweringNodes(desk.cluster()))
      pending = AskPending(desk, node, database, commands, pending, &replies);
    if (pending.empty()) return absl::OkStatus();
    return absl::UnavailableError(commands[pending[0]][0] + ": " + replies[pending[0]].text);
  });
  return replies;
}

// Returns the commands that read all about a key: its length, its content, and perhaps more.
std::vector<CommandWords> ReadsOfType(const std::string& type, const std::string& key) {
  if (type == "hash") return {{"HLEN", key}, {"HGETALL", key}};
  if (type == "list") return {{"LLEN", key}, {"LRANGE", key, "0", "-1"}};
  if (type == "set") return {{"SCARD", key}, {"SMEMBERS", key}};
  if (type == "zset") return {{"ZCARD", key}, {"ZRANGE", key, "0", "-1", "WITHSCORES"}};
  if (type == "table") return {{"TABLE.COUNT", key}, {"TABLE.SCAN", key}, {"TABLE.DESCRIBE", key}};
  if (type == "stream")
    return {
        {"XLEN", key}, {"XRANGE", key, "-", "+"}, {"XINFO", "STREAM", key, "FULL", "COUNT", "0"}};
  return {{"STRLEN", key}, {"GET", key}};
}

bool HasClaimedLength(const std::string& type, const Reply& length, const Reply& content) {
  const int64_t found = type == "string" ? std::ssize(content.text) : std::ssize(content.items);
  return length == Reply::Integer(type == "hash" || type == "zset" ? found / 2 : found);
}

// Compares two replies. A time may have been lowered, but not below `clock_min_ms`: a stream's
// delivery time that lies in the future is restored as the present.
bool IsSameValue(const Reply& before, const Reply& after, int64_t clock_min_ms) {
  return before.kind == after.kind && before.text == after.text &&
         after.integer <= before.integer &&
         after.integer >= std::min(before.integer, clock_min_ms) &&
         std::ranges::equal(before.items, after.items, [&](const Reply& a, const Reply& b) {
           return IsSameValue(a, b, clock_min_ms);
         });
}

void FailAtKey(OperatorDesk& desk, const std::string& occasion,
               const std::pair<uint32_t, std::string>& name, const std::string& what) {
  desk.cluster().judge().Fail(kCopiesAreCompleteName, occasion + ", the key '" + name.second +
                                                          "' of database " +
                                                          std::to_string(name.first) + " " + what);
}

}  // namespace

void KeySpace::AddUnusualKeys(OperatorDesk& desk) {
  // Where a run has lowered the size limit, no client can write two of these values at once.
  const std::string large(
      std::min<uint64_t>(desk.cluster().world().shard->object_bytes_max, 4096) * 3 / 4, 'v');
  std::vector<CommandWords> commands = {
      {"MSET", "{op:large}y", "1", "{op:large}z", "2"},
      {"SET", "{op:large}a", large},
      {"SET", "{op:large}b", large},
      {"XADD", "op:jobs", "1-1", "job", "1"},
      {"XGROUP", "CREATE", "op:jobs", "workers", "0"},
      {"XREADGROUP", "GROUP", "workers", "first", "STREAMS", "op:jobs", ">"},
      {"HSET", "", "", ""}};
  for (int field = 0; field < 7; ++field)
    commands.push_back({"HSET", "op:wide", std::to_string(field), large});
  const bool has_databases = desk.cluster().world().old_data_format == 0;
  const uint32_t database = has_databases && desk.Draw("operator's database").Below(2) == 1 ? 9 : 0;
  for (const CommandWords& command : commands) AskUntilAnswered(desk, database, {command});
}

KeySpace KeySpace::Read(OperatorDesk& desk, const std::string& occasion) {
  KeySpace space;
  space.read_at_ = desk.cluster().now();
  for (uint32_t database = 0; database < kDatabasesRead; ++database)
    space.ReadDatabase(desk, database, occasion);
  return space;
}

void KeySpace::ReadDatabase(OperatorDesk& desk, uint32_t database, const std::string& occasion) {
  const std::vector<Reply> names =
      AskUntilAnswered(desk, database, {CommandWords{"KEYS", "*"}})[0].items;
  const auto ask_each = [&](const std::string& command) {
    std::vector<CommandWords> commands;
    for (const Reply& name : names) commands.push_back({command, name.text});
    return AskUntilAnswered(desk, database, commands);
  };
  const std::vector<Reply> types = ask_each("TYPE");
  std::vector<CommandWords> reads;
  std::vector<ptrdiff_t> bounds = {0};  // the index of each key's first read, and the end
  for (size_t i = 0; i < names.size(); ++i) {
    for (CommandWords& read : ReadsOfType(types[i].text, names[i].text))
      reads.push_back(std::move(read));
    bounds.push_back(std::ssize(reads));
  }
  const std::vector<Reply> replies = AskUntilAnswered(desk, database, reads);
  const std::vector<Reply> expiries = ask_each("PEXPIRETIME");
  for (size_t i = 0; i < names.size(); ++i) {
    if (expiries[i].integer == -2) continue;  // The key has expired during the reads.
    Reply value = Reply::Array({types[i]});
    value.items.insert(value.items.end(), replies.begin() + bounds[i],
                       replies.begin() + bounds[i + 1]);
    if (!HasClaimedLength(types[i].text, value.items[1], value.items[2]))
      FailAtKey(desk, occasion, {database, names[i].text},
                "has a wrong length: " + ToString(value));
    keys_[{database, names[i].text}] = {std::move(value), expiries[i].integer};
  }
}

void KeySpace::Destroy(OperatorDesk& desk) const {
  std::map<uint32_t, std::vector<CommandWords>> by_database;
  for (const auto& [name, content] : keys_) by_database[name.first].push_back({"DEL", name.second});
  for (const auto& [database, commands] : by_database) AskUntilAnswered(desk, database, commands);
}

void KeySpace::Verify(OperatorDesk& desk, const std::string& occasion,
                      const std::string& added_prefix) const {
  KeySpace now = Read(desk, occasion);
  desk.cluster().tally(kCopiesAreCompleteName).Judged(keys_.size());
  const ClusterStatus& status = desk.cluster().status();
  constexpr Duration kFaultyClockErrorMax = Seconds(400 * 86'400);
  const int64_t error_ms =
      status.ClockErrorMax().value_or(kFaultyClockErrorMax).ns / Milliseconds(1).ns + 2;
  const int64_t clock_min_ms = status.WallAt(read_at_).ms - error_ms;
  const int64_t clock_max_ms = status.WallAt(desk.cluster().now()).ms + error_ms;
  const auto describe = [](const Content& content) {
    return ToString(content.value) + " with the expiry time " +
           std::to_string(content.expires_at_ms);
  };
  for (const auto& [name, before] : keys_) {
    const auto after = now.keys_.extract(name);
    if (after.empty()) {
      if (before.expires_at_ms < 0 || before.expires_at_ms > clock_max_ms)
        FailAtKey(desk, occasion, name, "is missing; it was " + describe(before));
    } else if (before.expires_at_ms != after.mapped().expires_at_ms ||
               !IsSameValue(before.value, after.mapped().value, clock_min_ms)) {
      FailAtKey(desk, occasion, name,
                "is " + describe(after.mapped()) + ", not " + describe(before));
    }
  }
  for (const auto& [name, added] : now.keys_) {
    if (added_prefix.empty() || !name.second.starts_with(added_prefix))
      FailAtKey(desk, occasion, name, "has appeared as " + describe(added));
  }
}

}  // namespace paxosstore::sim
