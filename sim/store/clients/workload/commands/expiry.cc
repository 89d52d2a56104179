// The commands that set and report expiry times, and locks with a time to live.
#include <paxsim/sim_executor.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim {
namespace {

enum class TimeForm : uint8_t { kEx, kPx, kExat, kPxat };

// A client does not know the time of the run. So an absolute time lies somewhere in its first
// seconds, and has often passed.
std::string DrawTime(const Occurrence& at, TimeForm form, RandomStream& random) {
  const auto most =
      static_cast<uint64_t>(std::max<int64_t>(at.sizes.time_to_live.ns / 1'000'000, 1));
  const bool absolute = form == TimeForm::kExat || form == TimeForm::kPxat;
  auto ms = static_cast<int64_t>(1 + random.Below(absolute ? most + 8000 : most));
  if (absolute) ms += SimClock::kWallStart.ms;
  const bool seconds = form == TimeForm::kEx || form == TimeForm::kExat;
  return std::to_string(seconds ? (ms + 999) / 1000 : ms);
}

void AddTimeOption(const Occurrence& at, RandomStream& random, Words& words) {
  constexpr const char* kOptions[] = {"EX", "PX", "EXAT", "PXAT"};
  const uint64_t form = random.Below(4);
  words.insert(words.end(), {kOptions[form], DrawTime(at, static_cast<TimeForm>(form), random)});
}

template <TimeForm kForm>
void AddExpiry(const Occurrence& at, RandomStream& random, Words& words) {
  constexpr const char* kConditions[] = {"NX", "XX", "GT", "LT"};
  words.push_back(random.Below(16) == 0 ? "-1" : DrawTime(at, kForm, random));
  if (words.back() == "-1" && kForm != TimeForm::kEx && kForm != TimeForm::kPx) words.back() = "1";
  if (random.Below(2) == 0) words.push_back(kConditions[random.Below(4)]);
}

void AddValueWithPx(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {DrawValue(at, random), "PX", DrawTime(at, TimeForm::kPx, random)});
}

void AddValueWithAnyTime(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(DrawValue(at, random));
  if (random.Below(3) == 0) words.push_back(random.Below(2) == 0 ? "NX" : "XX");
  if (random.Below(3) == 0) words.push_back("GET");
  if (random.Below(4) == 0) return words.push_back("KEEPTTL");
  AddTimeOption(at, random, words);
}

template <TimeForm kForm>
void AddTimeAndValue(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {DrawTime(at, kForm, random), DrawValue(at, random)});
}

void AddNewExpiry(const Occurrence& at, RandomStream& random, Words& words) {
  if (random.Below(4) == 0) return words.push_back("PERSIST");
  AddTimeOption(at, random, words);
}

// There are few holders, so that a release or an extension often names the right one.
void AddHolder(const Occurrence&, RandomStream& random, Words& words) {
  words.push_back("holder" + std::to_string(random.Below(3)));
}

void AddLock(const Occurrence& at, RandomStream& random, Words& words) {
  AddHolder(at, random, words);
  words.insert(words.end(), {"NX", "PX", DrawTime(at, TimeForm::kPx, random)});
}

void AddHandOver(const Occurrence& at, RandomStream& random, Words& words) {
  AddHolder(at, random, words);
  words.push_back("IFEQ");
  AddHolder(at, random, words);
  words.insert(words.end(), {"PX", DrawTime(at, TimeForm::kPx, random)});
}

void AddUnlockScript(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {std::string(reference::kUnlockScript), "1", at.key});
  AddHolder(at, random, words);
}

void AddExtendScript(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {std::string(reference::kExtendScript), "1", at.key});
  AddHolder(at, random, words);
  words.push_back(DrawTime(at, TimeForm::kPx, random));
}

}  // namespace

std::span<const CommandForm> KeyExpiryForms() {
  static constexpr CommandForm kForms[] = {
      {"expire", 0, AddExpiry<TimeForm::kEx>},
      {"pexpire", 0, AddExpiry<TimeForm::kPx>},
      {"expireat", 0, AddExpiry<TimeForm::kExat>},
      {"pexpireat", 0, AddExpiry<TimeForm::kPxat>},
      {"persist"},
      {"ttl"},
      {"pttl"},
      {"expiretime"},
      {"pexpiretime"},
  };
  return kForms;
}

std::span<const CommandForm> StringExpiryForms() {
  static constexpr CommandForm kForms[] = {
      {"set", 0, AddValueWithPx, "px"},
      {"set", 0, AddValueWithAnyTime, "expiring"},
      {"setex", 0, AddTimeAndValue<TimeForm::kEx>},
      {"psetex", 0, AddTimeAndValue<TimeForm::kPx>},
      {"getex", 0, AddNewExpiry},
  };
  return kForms;
}

std::span<const CommandForm> LockForms() {
  static constexpr CommandForm kForms[] = {
      {"set", 0, AddLock, "lock"},
      {"set", 0, AddHandOver, "handover"},
      {"delifeq", 0, AddHolder},
      {"eval", 0, AddUnlockScript, "unlock", /*places_key=*/true},
      {"eval", 0, AddExtendScript, "extend", /*places_key=*/true},
  };
  return kForms;
}

}  // namespace paxosstore::sim
