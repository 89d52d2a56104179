#include <cstdint>
#include <string>
#include <utility>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

std::string DrawScore(RandomStream& random) { return std::to_string(random.Below(10)); }

void AddScored(const Occurrence& at, RandomStream& random, Words& words) {
  constexpr const char* kOptions[] = {"GT", "LT", "NX", "XX", "CH"};
  if (random.Below(3) == 0) words.push_back(kOptions[random.Below(5)]);
  for (uint64_t i = DrawBatchSize(at, random); i > 0; --i) {
    words.push_back(DrawScore(random));
    AddMember(at, random, words);
  }
}

void AddScoreIncrement(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back((random.Below(3) == 0 ? "-" : "") + DrawScore(random) + ".5");
  AddMember(at, random, words);
}

void AddLowestCount(const Occurrence&, RandomStream& random, Words& words) {
  if (random.Below(2) == 0) words.push_back(std::to_string(random.Below(3)));
}

void AddRankRange(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {DrawIndex(at, random), DrawIndex(at, random)});
}

void AddRanks(const Occurrence& at, RandomStream& random, Words& words) {
  if (random.Below(2) == 0) {
    words.insert(words.end(), {"0", "-1"});
  } else {
    AddRankRange(at, random, words);
  }
  if (random.Below(2) == 0) words.push_back("WITHSCORES");
}

void AddScores(const Occurrence&, RandomStream& random, Words& words) {
  words.insert(words.end(), {DrawScore(random), random.Below(2) == 0 ? "inf" : "(7"});
}

void AddFewScores(const Occurrence&, RandomStream&, Words& words) {
  words.insert(words.end(), {"(8", "inf"});
}

void AddUnited(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {"2", at.key, at.other_key});
  if (random.Below(2) == 0) words.insert(words.end(), {"AGGREGATE", "MAX"});
}

template <bool kDescending>
void AddScoresWithLimit(const Occurrence& at, RandomStream& random, Words& words) {
  AddScores(at, random, words);
  if (kDescending) std::swap(words[2], words[3]);
  if (random.Below(2) == 0) words.push_back("WITHSCORES");
  words.insert(words.end(), {"LIMIT", std::to_string(random.Below(at.sizes.elements / 4)),
                             std::to_string(DrawBatchSize(at, random))});
}

void AddTwoSources(const Occurrence& at, RandomStream&, Words& words) {
  words.insert(words.end(), {"2", at.other_key, at.key});
}

}  // namespace

TypeForms SortedSetForms() {
  static constexpr CommandForm kForms[] = {
      {"zadd", 30, AddScored},
      {"zincrby", 15, AddScoreIncrement},
      {"zrem", 8, AddMembers},
      {"zpopmin", 8, AddLowestCount},
      {"zremrangebyscore", 3, AddFewScores},
      {"zunionstore", 3, AddUnited},
      {"zrange", 15, AddRanks},
      {"zrangebyscore", 5, AddScores},
      {"zcount", 5, AddScores},
      {"zscore", 5, AddMember},
      {"zrevrank", 5, AddMember},
      {"zcard", 3},
      {"bzpopmin", 4, AddWait},
      {"del", 2},
      {"zrank", 0, AddMember},
      {"zrevrange", 0, AddRanks},
      {"zpopmax", 0, AddLowestCount},
      {"bzpopmax", 0, AddWait},
      {"zremrangebyrank", 0, AddRankRange},
      {"zinterstore", 0, AddUnited},
      {"zrangebyscore", 0, AddScoresWithLimit<false>, "limit"},
      {"zrevrangebyscore", 0, AddScoresWithLimit<true>},
      {"zmscore", 0, AddMembers},
      {"zdiffstore", 0, AddTwoSources},
  };
  return {model::KeyType::kSortedSet,
          [](const std::string& key) {
            return Words{"zrange", key, "0", "-1", "withscores"};
          },
          kForms};
}

}  // namespace paxosstore::sim
