#include <cstdint>
#include <string>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// Draws one of two fixed values. Some elements have them, so that other commands can find a match.
std::string DrawMark(RandomStream& random) { return random.Below(2) == 0 ? "x" : "y"; }

void AddElements(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(DrawValue(at, random));
  if (random.Below(3) == 0) words.push_back(DrawMark(random));
  for (uint64_t i = DrawBatchSize(at, random); i > 3; --i) {
    words.push_back(at.unique + std::to_string(i));
  }
}

void AddPopCount(const Occurrence& at, RandomStream& random, Words& words) {
  if (random.Below(3) == 0) words.push_back(std::to_string(DrawBatchSize(at, random) - 1));
}

void AddPart(const Occurrence& at, RandomStream& random, Words& words) {
  if (random.Below(2) == 0) {
    words.insert(words.end(), {"0", "-1"});
  } else {
    words.insert(words.end(), {DrawIndex(at, random), DrawIndex(at, random)});
  }
}

void AddIndex(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(DrawIndex(at, random));
}

void AddReplacement(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(),
               {random.Below(2) == 0 ? "-1" : DrawIndex(at, random), DrawValue(at, random)});
}

void AddInsertion(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(random.Below(2) == 0 ? "BEFORE" : "AFTER");
  words.insert(words.end(), {DrawMark(random), at.unique});
}

void AddRemoval(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {DrawIndex(at, random), DrawMark(random)});
}

// Trimming keeps lists from growing without bound.
void AddTrim(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(),
               {random.Below(2) == 0 ? "0" : "1", std::to_string(at.sizes.elements / 2)});
}

void AddSides(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(at.other_key);
  for (int i = 0; i < 2; ++i) words.push_back(random.Below(2) == 0 ? "LEFT" : "RIGHT");
}

void AddSidesAndWait(const Occurrence& at, RandomStream& random, Words& words) {
  AddSides(at, random, words);
  AddWait(at, random, words);
}

void AddOtherKeyAndWait(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(at.other_key);
  AddWait(at, random, words);
}

void AddSearch(const Occurrence&, RandomStream& random, Words& words) {
  constexpr const char* kRanks[] = {"1", "2", "-1", "-2"};
  words.insert(words.end(), {DrawMark(random), "RANK", kRanks[random.Below(4)]});
}

void AddPopFromEither(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {"2", at.key, at.other_key, random.Below(2) == 0 ? "LEFT" : "RIGHT",
                             "COUNT", std::to_string(DrawBatchSize(at, random))});
}

}  // namespace

TypeForms ListForms() {
  static constexpr CommandForm kForms[] = {
      {"lpush", 20, AddElements},
      {"rpush", 25, AddElements},
      {"lpop", 15, AddPopCount},
      {"rpop", 8, AddPopCount},
      {"lrange", 15, AddPart},
      {"llen", 3},
      {"lindex", 5, AddIndex},
      {"lset", 4, AddReplacement},
      {"linsert", 5, AddInsertion},
      {"lrem", 5, AddRemoval},
      {"ltrim", 6, AddTrim},
      {"rpoplpush", 5, AddOtherKey},
      {"blpop", 8, AddWait},
      {"del", 2},
      {"lmove", 0, AddSides},
      {"blmove", 0, AddSidesAndWait},
      {"brpop", 0, AddOtherKeyAndWait},
      {"lpushx", 0, AddElements},
      {"rpushx", 0, AddElements},
      {"lpos", 0, AddSearch},
      {"lmpop", 0, AddPopFromEither, "", /*places_key=*/true},
  };
  return {model::KeyType::kList,
          [](const std::string& key) {
            return Words{"lrange", key, "0", "-1"};
          },
          kForms};
}

}  // namespace paxosstore::sim
