// Histories of registers, as other systems record them: read, write, compare-and-set, append.
#ifndef PAXSIM_REGISTER_HISTORY_H_
#define PAXSIM_REGISTER_HISTORY_H_

#include <paxsim/evidence.h>
#include <paxsim/steps.h>

#include <cstdint>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxsim {

enum class RegisterVerb : uint8_t { kRead, kWrite, kCas, kAppend };

// Identifies a register value in a history. Values with equal texts have equal ids.
using ValueId = uint32_t;
inline constexpr ValueId kAbsent = 0;

class Values {
 public:
  // Creates a table that assigns ids to value texts. `absent` is the text of kAbsent, the value of
  // a register that was never written.
  explicit Values(std::string absent) { Number(std::move(absent)); }

  // Returns the id of the value `text`, assigning a new id if it has none.
  ValueId Number(std::string text);
  const std::string& Text(ValueId value) const { return texts_[value]; }
  size_t size() const { return texts_.size(); }
  // Returns the text of `value` for display. An empty text is shown as a pair of quotes.
  std::string Shown(ValueId value) const { return Text(value).empty() ? "\"\"" : Text(value); }

 private:
  absl::flat_hash_map<std::string, ValueId> numbers_;
  std::vector<std::string> texts_;
};

struct RegisterOperation {
  std::string process;
  RegisterVerb verb = RegisterVerb::kRead;
  ValueId argument = kAbsent;  // the value that the operation writes or appends
  ValueId expected = kAbsent;  // the value that a kCas expects to find
  ValueId seen = kAbsent;      // the value that an answered kRead returned
  bool refused = false;        // whether an answered kCas failed because it found another value
  Span span;
  // The byte offsets of the invocation and of the answer in the file that the history was read
  // from.
  size_t start_offset = 0, end_offset = 0;
};

struct RegisterHistory {
  // The name of the register; empty if the file has only one.
  std::string key;
  // The operations on this register, in the order of their starts.
  std::vector<RegisterOperation> operations;
};

struct RegisterHistories {
  Values values;
  // One history per register, in the order of their first operations.
  std::vector<RegisterHistory> keys;
};

// Describes the operation and its result, for example "write 3", "cas 1 to 2: refused" or "read:
// 7".
std::string ToString(const RegisterOperation& operation, const Values& values);

// Converts the operations to labelled bars for drawing on a time line.
std::vector<Bar> BarsOf(const std::vector<RegisterOperation>& operations, const Values& values);

}  // namespace paxsim

#endif  // PAXSIM_REGISTER_HISTORY_H_
