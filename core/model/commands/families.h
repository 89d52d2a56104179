// The families of commands. Each family is one file, which holds its evaluators and below them its
// rows of the command table. A new family is declared here and added to the list in
// command_table.cc.
#ifndef PAXOSSTORE_CORE_MODEL_COMMANDS_FAMILIES_H_
#define PAXOSSTORE_CORE_MODEL_COMMANDS_FAMILIES_H_

#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/command_table.h"

namespace paxosstore::model {

std::span<const CommandSpec> Bitfields();
std::span<const CommandSpec> Bits();
std::span<const CommandSpec> Comparing();
std::span<const CommandSpec> Counters();
std::span<const CommandSpec> Dumping();
std::span<const CommandSpec> ExpiryCommands();
std::span<const CommandSpec> HashReads();
std::span<const CommandSpec> HashWrites();
std::span<const CommandSpec> Inspecting();
std::span<const CommandSpec> KeyCommands();
std::span<const CommandSpec> Lcs();
std::span<const CommandSpec> ListReads();
std::span<const CommandSpec> ListWrites();
std::span<const CommandSpec> Renaming();
std::span<const CommandSpec> Scripts();
std::span<const CommandSpec> SetAlgebra();
std::span<const CommandSpec> SetReads();
std::span<const CommandSpec> SetWrites();
std::span<const CommandSpec> SortedSetAlgebra();
std::span<const CommandSpec> SortedSetRanges();
std::span<const CommandSpec> SortedSetReads();
std::span<const CommandSpec> SortedSetWrites();
std::span<const CommandSpec> Sorting();
std::span<const CommandSpec> StreamClaims();
std::span<const CommandSpec> StreamGroups();
std::span<const CommandSpec> StreamInfos();
std::span<const CommandSpec> StreamReads();
std::span<const CommandSpec> StreamWrites();
std::span<const CommandSpec> StringReads();
std::span<const CommandSpec> StringWrites();
std::span<const CommandSpec> TableReads();
std::span<const CommandSpec> TableWrites();

// Common combinations of CommandFlag bits for the rows of the command table. "Fast" has Redis's
// meaning: the cost does not grow with the object.
inline constexpr uint8_t kRead = kFlagReadOnly;
inline constexpr uint8_t kReadFast = kFlagReadOnly | kFlagFast;
inline constexpr uint8_t kWrite = kFlagWrite;
inline constexpr uint8_t kWriteFast = kFlagWrite | kFlagFast;
// The flags of commands that may add data.
inline constexpr uint8_t kGrow = kFlagWrite | kFlagDenyOom;
inline constexpr uint8_t kGrowFast = kFlagWrite | kFlagDenyOom | kFlagFast;

// Adapts `kFunction` to an EvaluateFn by passing the constants `kArguments` after the command and
// the keys. Commands that differ only in constants, such as LPUSH and RPUSH, can so share code.
template <auto kFunction, auto... kArguments>
Reply EvaluateWith(const Command& command, Keyspace& keys) {
  return kFunction(command, keys, kArguments...);
}

// Documentation texts for CommandSpec::differs. Each describes a difference from Redis that several
// commands share.
inline constexpr std::string_view kNotAtomicAcrossTags =
    "Keys with different tags: one after the other, not atomic";
inline constexpr std::string_view kTypeChangeIgnored =
    "While a client is blocked, a key that changes its type is ignored and causes no error";
inline constexpr std::string_view kScoreDigitsDiffer =
    "A score has the digits that the client wrote: 0.1, where Redis 7.0 returns "
    "0.10000000000000001";

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COMMANDS_FAMILIES_H_
