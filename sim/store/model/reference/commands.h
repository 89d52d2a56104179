// The commands of the reference model, and the helpers that several data types share. Each data
// type has a file with its commands and their rows of the table.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/store/model/reference/call.h"

namespace paxosstore::sim::reference {

enum Access : uint8_t { kReads, kWrites };

struct CommandRow {
  static constexpr size_t kAny = SIZE_MAX;

  std::string_view name;  // the command's name, in lower case
  Access access;
  // The minimum and maximum numbers of arguments that the model supports, without the command's
  // name.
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
// Parses the option EX, PX, EXAT or PXAT and its number at argument `*index`, and advances
// `*index`. Returns nullopt if none of them is there.
std::optional<NewDeadline> TakeDeadline(Call& call, size_t* index);
// Sets the expiry time of the existing key `key`. Removes the key if that time has already passed.
void SetDeadline(Call& call, const std::string& key, NewDeadline deadline);

// Converts the inclusive indexes of LRANGE, which count from the end if they are negative, into a
// half-open range of a sequence of `size` elements.
std::pair<ptrdiff_t, ptrdiff_t> ClampRange(int64_t first, int64_t last, size_t size);
// Adds `amount` to the integer in `*text` and returns the sum. Fails the command on overflow, or
// with the message `not_a_number` if `*text` is not an integer.
Reply AddToInteger(Call& call, std::string* text, int64_t amount, const char* not_a_number);
// Returns the reply of a blocking command that has found nothing. A client that was already waiting
// is not notified when the key changes its type, so nil is correct in that case too.
Reply EndOfWait(Call& call);

inline Reply Count(size_t count) { return Reply::Integer(static_cast<int64_t>(count)); }
inline Reply BulkOrNull(const std::string* text) {
  return text == nullptr ? Reply::Null() : Reply::Bulk(*text);
}
template <typename Texts>
std::vector<Reply> AsBulks(const Texts& texts) {
  std::vector<Reply> items;
  for (const std::string& text : texts) items.push_back(Reply::Bulk(text));
  return items;
}

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_COMMANDS_H_
