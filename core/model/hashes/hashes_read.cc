// HGET, HMGET, HEXISTS, HLEN, HSTRLEN, HGETALL, HKEYS, HVALS, HRANDFIELD. Fields come in the order
// of their bytes.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/cost.h"
#include "core/base/imports.h"
#include "core/base/slices.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/hashes/hash.h"
#include "core/model/hashes/hash_scan.h"
#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/reply_budget.h"
#include "core/model/scattered.h"
#include "core/model/seed.h"

namespace paxosstore::model {
namespace {

Reply BulkOrNull(std::optional<std::string> value) {
  return value.has_value() ? Reply::Bulk(*std::move(value)) : Reply::Null();
}

Reply OneField(const Command& command, Keyspace& keys, Reply (*tell)(std::optional<std::string>)) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  return tell(hash.Get(command.args[1]));
}

struct Parts {
  bool fields, values;
};

// Returns the indexes of `fields` in the order of their bytes. A long read pauses during the sort.
std::vector<size_t> OrderOfFields(const std::vector<std::string>& fields) {
  std::vector<size_t> order(fields.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::sort(order, [&](size_t a, size_t b) {
    Spend(paxsim::Nanoseconds(25), 1);
    KeepWorking();
    return fields[a] < fields[b];
  });
  return order;
}

Reply AllFields(const Command& command, Keyspace& keys, Parts parts) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  std::vector<std::string> fields, values;
  hash.ScanAll([&](std::string_view field, std::string_view value) {
    fields.emplace_back(field);
    if (parts.values) values.emplace_back(value);
    return true;
  });
  std::vector<Reply> items;
  items.reserve(values.size() + (parts.fields ? fields.size() : 0));
  for (const size_t i : OrderOfFields(fields)) {
    if (parts.fields) items.push_back(Reply::Bulk(std::move(fields[i])));
    if (parts.values) items.push_back(Reply::Bulk(std::move(values[i])));
  }
  const bool is_map = parts.fields && parts.values;
  return is_map ? Reply::Map(std::move(items)) : Reply::Array(std::move(items));
}

Reply EvaluateHexists(const Command& command, Keyspace& keys) {
  return OneField(command, keys, [](std::optional<std::string> value) {
    return Reply::Integer(value.has_value() ? 1 : 0);
  });
}

Reply EvaluateHstrlen(const Command& command, Keyspace& keys) {
  return OneField(command, keys, [](std::optional<std::string> value) {
    return Reply::Integer(value.has_value() ? static_cast<int64_t>(value->size()) : 0);
  });
}

Reply EvaluateHmget(const Command& command, Keyspace& keys) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  std::vector<Reply> items;
  ReplyBudget budget;
  for (size_t i = 1; i < command.args.size(); ++i) {
    items.push_back(BulkOrNull(hash.Get(command.args[i])));
    if (!budget.Take(items.back())) return ReplyBudget::Error();
  }
  return Reply::Array(std::move(items));
}

// Returns the fields at the ascending `ranks`. With `values`, each field is followed by its value.
std::vector<Reply> FieldsAt(const Hash& hash, const std::vector<uint64_t>& ranks, bool values,
                            ReplyBudget& budget) {
  std::vector<Reply> items;
  auto next = ranks.begin();
  uint64_t rank = 0;
  hash.ScanAll([&](std::string_view field, std::string_view value) {
    for (; next != ranks.end() && *next == rank; ++next) {
      if (!budget.Take(field.size() + (values ? value.size() : 0))) return false;
      items.push_back(Reply::Bulk(std::string(field)));
      if (values) items.push_back(Reply::Bulk(std::string(value)));
    }
    ++rank;
    return next != ranks.end();
  });
  return items;
}

// Returns up to `count` distinct random ranks below `size`, in ascending order. If `count` is
// negative, returns -count ranks, which may repeat.
std::vector<uint64_t> DrawRanks(uint64_t size, int64_t count, uint64_t seed) {
  std::vector<uint64_t> ranks;
  if (count < 0) {
    for (; count < 0; ++count) ranks.push_back((seed = MixSeed(seed)) % size);
    std::ranges::sort(ranks);
    return ranks;
  }
  // Selection sampling: take each rank with probability (still wanted) / (still left).
  uint64_t wanted = std::min(static_cast<uint64_t>(count), size);
  for (uint64_t rank = 0; wanted > 0; ++rank) {
    if ((seed = MixSeed(seed)) % (size - rank) >= wanted) continue;
    ranks.push_back(rank);
    --wanted;
  }
  return ranks;
}

// Like FieldsAt for DrawRanks, but seeks to random places. REQUIRES: the hash is_scattered().
std::vector<Reply> PickFields(const Scattered& hash, int64_t count, uint64_t seed, bool values,
                              ReplyBudget& budget) {
  std::vector<Reply> items;
  for (std::string& field : count < 0
                                ? hash.PickWithRepeats(static_cast<uint64_t>(-count), seed, budget)
                                : hash.Pick(static_cast<uint64_t>(count), seed)) {
    items.push_back(Reply::Bulk(std::move(field)));
    if (!values) continue;
    items.push_back(Reply::Bulk(hash.Get(items.back().text).value_or("")));
    if (!budget.Take(items.back())) break;
  }
  return items;
}

Reply EvaluateHrandfield(const Command& command, Keyspace& keys) {
  const auto [args, seed] = SplitSeed(command);
  const bool values = args.size() == 3 && EqualsIgnoreCase(args[2], "withvalues");
  const std::optional<int64_t> count = args.size() > 1 ? ParseInt64(args[1]) : 1;
  if (!count.has_value()) return NotAnIntegerError();
  if (args.size() > 3 || (args.size() == 3 && !values)) return SyntaxError();
  if (*count < -kRepeatsMax) return OutOfRangeError();
  const Hash hash(keys, args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  if (hash.size() == 0) return args.size() > 1 ? Reply::Array({}) : Reply::Null();
  ReplyBudget budget;
  hash.AskForConversion();
  const bool seeks = hash.is_scattered() && std::cmp_less_equal(std::abs(*count), hash.size() / 4);
  std::vector<Reply> items =
      seeks ? PickFields(Scattered(keys, args[0], KeyType::kHash), *count, seed, values, budget)
            : FieldsAt(hash, DrawRanks(hash.size(), *count, seed), values, budget);
  if (budget.exceeded()) return ReplyBudget::Error();
  if (args.size() == 1) return items.empty() ? Reply::Null() : std::move(items[0]);
  return values ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

// Evaluates the internal command FieldsFrom (command.h), which lists a hash's fields for HSCAN.
Reply EvaluateFieldsFrom(const Command& command, Keyspace& keys) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  const int64_t most = ParseInt64(command.args[2]).value_or(1);
  // Older versions ask for fewer fields and take a short reply for the end of the hash, so the byte
  // limit does not apply to them.
  const size_t bytes_max = std::cmp_equal(most, kFieldsOfPiece.value()) ? kBytesOfPiece : SIZE_MAX;
  FieldMap first;
  size_t bytes = 0;
  const auto is_full = [&](size_t fields, size_t with_bytes) {
    return fields > 0 && (std::cmp_greater_equal(fields, most) || with_bytes >= bytes_max);
  };
  const auto keep = [&](std::string_view field, std::string_view value) {
    first.emplace(std::string(field), std::string(value));
    bytes += field.size() + value.size();
    return !is_full(first.size(), bytes);
  };
  hash.ScanNamed(command.args[1], keep);
  // The hash has scattered fields only if the sender has not learnt of the new data format yet.
  hash.ScanScattered(0, [&](std::string_view field, std::string_view value) {
    if (field < command.args[1] || keep(field, value)) return true;
    while (true) {
      const auto last = std::prev(first.end());
      const size_t rest = bytes - last->first.size() - last->second.size();
      if (!is_full(first.size() - 1, rest)) return true;
      bytes = rest;
      first.erase(last);
    }
  });
  std::vector<Reply> items;
  for (auto& [field, value] : first) {
    items.push_back(Reply::Bulk(field));
    items.push_back(Reply::Bulk(std::move(value)));
  }
  return Reply::Array(std::move(items));
}

Reply EvaluateHlen(const Command& command, Keyspace& keys) {
  const Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(hash.size()));
}

}  // namespace

Command FieldsFrom(std::string key, std::string from) {
  static constexpr CommandSpec kSpec = {"(fields from one on)",
                                        4,
                                        kRead,
                                        1,
                                        1,
                                        1,
                                        CommandGroup::kHash,
                                        "0.3.0",
                                        "Returns some fields",
                                        EvaluateFieldsFrom};
  return {&kSpec, {std::move(key), std::move(from), std::to_string(kFieldsOfPiece)}};
}

std::span<const CommandSpec> HashReads() {
  static constexpr CommandSpec kRows[] = {
      {"hexists", 3, kReadFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Returns whether a field exists", EvaluateHexists},
      {"hget", 3, kReadFast, 1, 1, 1, CommandGroup::kHash, "2.0.0", "Returns the value of a field",
       EvaluateWith<OneField, BulkOrNull>},
      {"hgetall", 2, kRead, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Returns all fields and their values",
       EvaluateWith<AllFields, Parts{.fields = true, .values = true}>, 0,
       "The order is that of the bytes of the fields"},
      {"hkeys", 2, kRead, 1, 1, 1, CommandGroup::kHash, "2.0.0", "Returns all fields",
       EvaluateWith<AllFields, Parts{.fields = true, .values = false}>},
      {"hlen", 2, kReadFast, 1, 1, 1, CommandGroup::kHash, "2.0.0", "Counts the fields",
       EvaluateHlen},
      {"hmget", -3, kReadFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Returns the values of several fields", EvaluateHmget},
      {"hrandfield", -2, kRead | kFlagRandom, 1, 1, 1, CommandGroup::kHash, "6.2.0",
       "Returns fields at random", EvaluateHrandfield, 0,
       "A final SEED n makes the choice repeatable; at most 1,000,000 repeats"},
      {"hstrlen", 3, kReadFast, 1, 1, 1, CommandGroup::kHash, "3.2.0",
       "Returns the length of a field's value", EvaluateHstrlen},
      {"hvals", 2, kRead, 1, 1, 1, CommandGroup::kHash, "2.0.0", "Returns the values of all fields",
       EvaluateWith<AllFields, Parts{.fields = false, .values = true}>},
  };
  return kRows;
}

}  // namespace paxosstore::model
