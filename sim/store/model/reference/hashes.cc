// The commands for hashes.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

Reply FieldOf(const Hash& hash, const std::string& field) {
  const auto found = hash.find(field);
  return found == hash.end() ? Reply::Null() : Reply::Bulk(found->second);
}

Reply Hget(Call& call) { return FieldOf(call.Get<Hash>(call[0]), call[1]); }
Reply Hstrlen(Call& call) { return Count(Hget(call).text.size()); }
Reply Hexists(Call& call) { return Count(call.Get<Hash>(call[0]).count(call[1])); }
Reply Hlen(Call& call) { return Count(call.Get<Hash>(call[0]).size()); }

Reply Hmget(Call& call) {
  const Hash& hash = call.Get<Hash>(call[0]);
  std::vector<Reply> items;
  for (const std::string& field : call.From(1)) items.push_back(FieldOf(hash, field));
  return Reply::Array(std::move(items));
}

Reply Hgetall(Call& call) {
  std::vector<Reply> items;
  for (const auto& [field, value] : call.Get<Hash>(call[0])) {
    items.push_back(Reply::Bulk(field));
    items.push_back(Reply::Bulk(value));
  }
  return Reply::Map(std::move(items));
}

Reply Hset(Call& call) {
  call.Require(call.size() % 2 == 1);
  Hash& hash = call.Edit<Hash>(call[0]);
  const size_t before = hash.size();
  for (size_t i = 1; i < call.size(); i += 2) hash[call[i]] = call[i + 1];
  return Count(hash.size() - before);
}

Reply Hmset(Call& call) {
  Hset(call);
  return Reply::Ok();
}

Reply Hsetnx(Call& call) {
  return Count(call.Edit<Hash>(call[0]).emplace(call[1], call[2]).second ? 1 : 0);
}

Reply Hincrby(Call& call) {
  const int64_t amount = call.Integer(2);
  std::string& value = call.Edit<Hash>(call[0]).emplace(call[1], "0").first->second;
  return AddToInteger(call, &value, amount, "ERR hash value is not an integer");
}

Reply Hincrbyfloat(Call& call) {
  const Reply old = Hget(call);
  const std::string sum = SumOfFractions(call, old == Reply::Null() ? "0" : old.text, 2,
                                         "ERR hash value is not a float");
  return Reply::Bulk(call.Edit<Hash>(call[0])[call[1]] = sum);
}

Reply Hdel(Call& call) {
  Hash& hash = call.Edit<Hash>(call[0]);
  size_t removed = 0;
  for (const std::string& field : call.From(1)) removed += hash.erase(field);
  return Count(removed);
}

// HKEYS and HVALS may reply in any order.
template <bool kValues>
Reply FieldsOrValues(Call& call) {
  std::vector<Reply> items;
  for (const auto& [field, value] : call.Get<Hash>(call[0])) {
    items.push_back(Reply::Bulk(kValues ? value : field));
  }
  const bool follows =
      call.seen() != nullptr && std::ranges::is_permutation(items, call.seen()->items);
  return Reply::Array(follows ? call.seen()->items : items);
}

}  // namespace

std::span<const CommandRow> HashCommands() {
  static constexpr CommandRow kRows[] = {
      {"hget", kReads, 2, 2, Hget},
      {"hstrlen", kReads, 2, 2, Hstrlen},
      {"hexists", kReads, 2, 2, Hexists},
      {"hlen", kReads, 1, 1, Hlen},
      {"hmget", kReads, 2, CommandRow::kAny, Hmget},
      {"hgetall", kReads, 1, 1, Hgetall},
      {"hset", kWrites, 3, CommandRow::kAny, Hset},
      {"hsetnx", kWrites, 3, 3, Hsetnx},
      {"hincrby", kWrites, 3, 3, Hincrby},
      {"hdel", kWrites, 2, CommandRow::kAny, Hdel},
      {"hkeys", kReads, 1, 1, FieldsOrValues<false>},
      {"hvals", kReads, 1, 1, FieldsOrValues<true>},
      {"hmset", kWrites, 3, CommandRow::kAny, Hmset},
      {"hincrbyfloat", kWrites, 3, 3, Hincrbyfloat},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
