// The commands of the reference model, and the helpers that several data types share. Each data
// type has a file with its commands and their rows of the table.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/store/model/reference/call.h"
#include "sim/store/model/reference/options.h"

namespace paxosstore::sim::reference {

enum Access : uint8_t { kReads, kWrites };

struct CommandRow {
  static constexpr size_t kAny = SIZE_MAX;

  std::string_view name;  // the command's name, in lower case
  Access access;
  // The minimum and maximum numbers of arguments without the command's name.
  size_t args_min;
  size_t args_max;
  Reply (*run)(Call& call);
};

std::span<const CommandRow> KeyCommands();
std::span<const CommandRow> ExpiryCommands();
std::span<const CommandRow> StringCommands();
std::span<const CommandRow> HashCommands();
std::span<const CommandRow> ListCommands();
std::span<const CommandRow> SetCommands();
std::span<const CommandRow> SortedSetCommands();
std::span<const CommandRow> StreamCommands();
std::span<const CommandRow> StreamGroupCommands();
std::span<const CommandRow> StreamInfoCommands();
std::span<const CommandRow> BitCommands();
std::span<const CommandRow> SampleCommands();
std::span<const CommandRow> SortCommands();
std::span<const CommandRow> DumpCommands();
std::span<const CommandRow> TableCommands();
std::span<const CommandRow> ScriptCommands();

// Returns the model's definition of the command `name` (in lower case), or null if there is none.
const CommandRow* FindRow(std::string_view name);
// Executes one command on `execution->state`, and returns its reply. `seen` is the reply that the
// client got, or null; it selects among several correct outcomes.
Reply Execute(std::string_view name, std::span<const std::string> args, const Reply* seen,
              Execution* execution);

// The expiry time that a command gives a key, in milliseconds.
struct NewDeadline {
  int64_t ms = 0;
  bool relative = false;  // if true, `ms` counts from now, and otherwise from 1970
};
// Parses argument `index`, which must be positive, as a deadline in the `unit` "ex", "px", "exat"
// or "pxat".
NewDeadline ParseDeadline(Call& call, size_t index, std::string_view unit);
// Sets the expiry time of the existing key `key`. Removes the key if that time has already passed.
void SetDeadline(Call& call, const std::string& key, NewDeadline deadline);

// Converts the inclusive indexes of LRANGE, which count from the end if they are negative, into a
// half-open range of a sequence of `size` elements.
std::pair<ptrdiff_t, ptrdiff_t> ClampRange(int64_t first, int64_t last, size_t size);
// Like ClampRange for the indexes of GETRANGE, where an end before the start of the string selects
// its first byte.
std::pair<ptrdiff_t, ptrdiff_t> ClampStringRange(int64_t first, int64_t last, size_t size);
// Adds `amount` to the integer in `*text` and returns the sum. Fails the command on overflow, or
// with the message `not_a_number` if `*text` is not an integer.
Reply AddToInteger(Call& call, std::string* text, int64_t amount, const char* not_a_number);
// Returns the sum of `text` and argument `index` as decimal fractions. Fails the command if it is
// not finite, or with the message `not_a_number` if `text` is not a number.
std::string SumOfFractions(Call& call, const std::string& text, size_t index,
                           const char* not_a_number);
// Returns the reply of a blocking command that has found nothing. A client that was already waiting
// is not notified when the key changes its type, so nil is correct in that case too.
Reply EndOfWait(Call& call);
// Forgets the type error of the key that a blocking command has just looked at, if the command may
// have been waiting when the key changed its type. The command then goes on to its next key.
void MayIgnoreWrongType(Call& call);
// Checks the time-out of a blocking command, which is given in seconds.
void CheckTimeout(Call& call, size_t index);

// Parses the number of keys at `*at` and these keys, and advances `*at`.
std::span<const std::string> TakeKeys(Call& call, size_t* at);
// Implements LMPOP and ZMPOP, or with `blocks` BLMPOP and BZMPOP. `pop` removes up to `count`
// elements at the first or the `second` of both `ends` of a key, and returns them.
Reply PopFromFirstKey(Call& call, bool blocks, std::initializer_list<std::string_view> ends,
                      std::vector<Reply> (*pop)(Call& call, const std::string& key, bool second,
                                                int64_t count));

// Keeps `count` of the `items` from `offset` on, or all of those if `count` is negative.
template <typename T>
void KeepPage(std::vector<T>& items, int64_t offset, int64_t count) {
  items.erase(items.begin(), items.begin() + std::clamp<int64_t>(offset, 0, std::ssize(items)));
  if (count >= 0 && count < std::ssize(items)) items.erase(items.begin() + count, items.end());
}

// Returns true if `text` matches a pattern of KEYS or MATCH.
bool FitsGlob(const std::string& text, std::string_view pattern);

// The scores and members of a sorted set, in the order of their ranks.
using Ranking = std::vector<std::pair<double, std::string>>;
Ranking RankingOf(const SortedSet& set, bool descending = false);

// Returns the string at `key` for modification, padded with zeros to at least `size` bytes. Returns
// null if the command has failed, as it does if the store allows no string of that size.
std::string* GrowString(Call& call, const std::string& key, uint64_t size);

// Returns the command line that EVAL with these arguments passes to kCallScript or
// kProtectedCallScript. The result is empty for other scripts.
std::span<const std::string> CalledWords(std::span<const std::string> args);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_
