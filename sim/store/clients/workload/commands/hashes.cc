#include <cstdint>
#include <string>

#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kNumbers = 3;  // the first fields hold numbers

std::string FieldAt(const Occurrence& at, uint64_t place) {
  return ElementName(at, place < kNumbers ? 'n' : 'f', place);
}

void AddField(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(FieldAt(at, random.Below(at.sizes.elements)));
}

void AddFields(const Occurrence& at, RandomStream& random, Words& words) {
  for (uint64_t i = DrawBatchSize(at, random); i > 0; --i) AddField(at, random, words);
}

// Fields that are set together get one text, so a reader notices if it sees half of a write.
void AddPair(const Occurrence& at, RandomStream& random, Words& words) {
  const uint64_t place = random.Below(at.sizes.elements);
  words.push_back(FieldAt(at, place));
  words.push_back(place < kNumbers ? std::to_string(random.Below(100)) : DrawValue(at, random));
}

void AddPairs(const Occurrence& at, RandomStream& random, Words& words) {
  for (uint64_t i = DrawBatchSize(at, random); i > 0; --i) AddPair(at, random, words);
}

// Occasionally the chosen field holds a text instead of a number.
void AddIncrement(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(FieldAt(at, random.Below(10) == 0 ? kNumbers : random.Below(kNumbers)));
  words.push_back(std::to_string(1 + random.Below(9)));
}

void AddFailingHashScript(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {std::string(reference::kHsetAndFailScript), "1", at.key});
  AddPair(at, random, words);
}

// These fields are many and large, and all have the same text. They are set so rarely that they
// grow old while the others change. Together they exceed what a storage engine keeps in memory,
// which tests that merges preserve them.
constexpr uint64_t kOldFields = 40;
constexpr size_t kOldBytes = 200;

void AddOldFields(const Occurrence& at, RandomStream&, Words& words) {
  std::string text = at.unique;
  text.resize(kOldBytes, '.');
  for (uint64_t i = 0; i < kOldFields; ++i) {
    words.insert(words.end(), {"old" + std::to_string(i), text});
  }
}

void AddSomeOldFields(const Occurrence&, RandomStream& random, Words& words) {
  for (int i = 0; i < 3; ++i) words.push_back("old" + std::to_string(random.Below(kOldFields)));
}

}  // namespace

TypeForms HashForms() {
  static constexpr CommandForm kForms[] = {
      {"hget", 15, AddField},
      {"hmget", 5, AddFields},
      {"hexists", 3, AddField},
      {"hlen", 5},
      {"hgetall", 12},
      {"hset", 30, AddPairs},
      {"hsetnx", 5, AddPair},
      {"hincrby", 15, AddIncrement},
      {"hdel", 8, AddFields},
      {"del", 2},
      {"hkeys"},
      {"hvals"},
      {"hstrlen", 0, AddField},
      {"eval", 0, AddFailingHashScript, "hset", /*places_key=*/true},
      {"hset", 0, AddOldFields, "old"},
      {"hmget", 0, AddSomeOldFields, "old"},
  };
  return {model::KeyType::kHash,
          [](const std::string& key) {
            return Words{"hgetall", key};
          },
          kForms};
}

}  // namespace paxosstore::sim
