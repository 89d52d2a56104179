// Matches glob patterns as KEYS and the SCAN family use them: * ? [abc] [^a-z], and a backslash to
// escape the next character. Matching is by bytes, without regard to character encoding.
#ifndef PAXOSSTORE_CORE_MODEL_GLOB_H_
#define PAXOSSTORE_CORE_MODEL_GLOB_H_

#include <string>
#include <string_view>

namespace paxosstore::model {

// Returns whether `text` matches `pattern`. Takes O(text.size() * pattern.size()) time.
bool MatchesGlob(std::string_view text, std::string_view pattern);

// Returns the text with which every match of `pattern` begins.
std::string LiteralPrefixOf(std::string_view pattern);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_GLOB_H_
