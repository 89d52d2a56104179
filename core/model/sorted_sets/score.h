// The score of a member of a sorted set.
//
// To clients, a score is a double. Here it is kept as an unsigned integer whose order is that of
// the doubles, so that it can be compared, stored and searched for like any integer. Only score.cc
// computes with floating point, and only the proposer of an entry does: the log has the results.
#ifndef PAXOSSTORE_CORE_MODEL_SORTED_SETS_SCORE_H_
#define PAXOSSTORE_CORE_MODEL_SORTED_SETS_SCORE_H_

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::model {

struct Score {
  // The bits of the double, transformed so that integer order equals numeric order. The default is
  // the score 0, which also stands for -0.
  uint64_t order = uint64_t{1} << 63;
  friend auto operator<=>(const Score&, const Score&) = default;
};

inline constexpr Score kScoreOfOne{0xbff0000000000000};

// Parses everything that strtod accepts, except leading spaces and NaN: "1e3", "0x1p4" and "-inf"
// are numbers.
std::optional<Score> ParseScore(std::string_view text);
// Formats a score with as few digits as parse back to the same number: "3", "0.1", "1e+21", "inf".
std::string ToString(Score score);

// These return nullopt if the result is NaN: infinity minus infinity, or 0 times infinity.
std::optional<Score> Sum(Score a, Score b);
std::optional<Score> Product(Score a, Score b);

// Encode returns 8 bytes that sort like the scores. DecodeScore reads the first 8 bytes of `bytes`.
std::string Encode(Score score);
Score DecodeScore(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SETS_SCORE_H_
