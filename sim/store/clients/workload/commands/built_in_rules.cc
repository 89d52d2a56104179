// The rules of the command grammar that depend on the request or on the sizes of the workload.
#include <paxsim/sim_executor.h>

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/model/whole_state.h"
#include "sim/store/clients/workload/commands/pattern.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim {
namespace {

// A value begins with the request's unique text. Its padding varies, so that a piece in the wrong
// place changes the value.
std::string DrawValue(Expansion& e) {
  std::string value = e.at.unique;
  if (e.at.sizes.value_bytes == 0 || e.random.Below(4) != 0) return value;
  const uint64_t bytes = 1 + e.random.Below(e.at.sizes.value_bytes);
  while (value.size() < bytes) value += std::to_string(value.size()) + e.at.unique;
  value.resize(std::max<size_t>(bytes, e.at.unique.size()));
  return value;
}

std::string UniqueNumber(Expansion& e) {
  std::string digits = e.at.unique;
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  return digits;
}

// The keys that share a {tag} differ only in their last letter.
std::string PrefixOfKeys(Expansion& e) {
  return e.at.key.starts_with('{') ? e.at.key.substr(0, e.at.key.size() - 1) : "nosort";
}

std::string PatternOfKeys(Expansion& e) {
  return PrefixOfKeys(e) + (e.at.key.starts_with('{') ? "*" : "");
}

// Draws the number of elements that one command names: `kLeast` or slightly more, but sometimes
// many if the workload's collections are large.
template <uint64_t kLeast, uint64_t kChoices>
std::string DrawBatchSize(Expansion& e) {
  const bool many = e.at.sizes.elements > Sizes().elements && e.random.Below(8) == 0;
  return std::to_string(kLeast + e.random.Below(many ? e.at.sizes.elements : kChoices));
}

// A client does not know the time of the run. So an absolute time lies somewhere in its first
// seconds, and has often passed.
template <int64_t kUnitMs, bool kAbsolute>
std::string DrawTime(Expansion& e) {
  const auto most =
      static_cast<uint64_t>(std::max<int64_t>(e.at.sizes.time_to_live.ns / 1'000'000, 1));
  auto ms = static_cast<int64_t>(1 + e.random.Below(kAbsolute ? most + 8000 : most));
  if (kAbsolute) ms += SimClock::kWallStart.ms;
  return std::to_string((ms + kUnitMs - 1) / kUnitMs);
}

std::string DrawIndex(Expansion& e) {
  const uint32_t reach = e.at.sizes.elements / 2;
  return std::to_string(static_cast<int64_t>(e.random.Below(2 * reach)) - reach);
}

// Draws a payload for RESTORE that DUMP has not made, but whose checksum is right. It may hold
// commands that are forbidden, incomplete or without an effect, and may be damaged.
std::string DrawForgedPayload(Expansion& e) {
  std::string bytes = e.random.Below(8) == 0 ? "PXD2" : "PXD1";
  for (uint64_t left = 1 + e.random.Below(2); left > 0; --left) {
    const CommandForm& form = DrawForm(FormsOf(SectionOf(e.at.type)), e.random);
    // No reply would tell the checker which id the clock has given to the entry.
    if (form.name == "xadd/clock") continue;
    Words words = DrawCommand(form, {.unique = e.at.unique}, e.random).words;
    if (e.random.Below(16) == 0) words[0] = "x";
    if (e.random.Below(4) == 0) words.resize(e.random.Below(words.size()));
    PutVarint(bytes, words.size());
    for (const std::string& word : words) PutBytes(bytes, word);
  }
  if (e.random.Below(8) == 0) bytes.pop_back();
  PutFixed32(bytes, Crc32c(bytes));
  return e.random.Below(16) == 0 ? bytes.substr(0, e.random.Below(8)) : bytes;
}

// Draws a payload for RESTORE, by dumping a key to which a few commands were applied.
std::string DrawPayload(Expansion& e) {
  model::WholeState state;
  state.head.stamp_ms = SimClock::kWallStart.ms;
  const auto run = [&state](Words words) {
    return Evaluate(std::get<model::Command>(model::ParseCommand(std::move(words))), state).reply;
  };
  const Occurrence at{e.at.key, e.at.key, e.at.unique, e.at.counter};
  for (int i = 0; i < 12; ++i) {
    const bool of_groups = e.at.type == model::KeyType::kStream && i % 2 == 1;
    const auto forms = FormsOf(of_groups ? "streams: groups" : SectionOf(e.at.type));
    run(DrawCommand(DrawForm(forms, e.random), at, e.random).words);
  }
  return run({"DUMP", at.key}).text;
}

std::string DrawLibraryScript(Expansion& e) {
  return std::string(
      reference::kLibraryScripts[e.random.Below(std::size(reference::kLibraryScripts))]);
}

template <const std::string_view& kScript>
std::string ScriptText(Expansion&) {
  return std::string(kScript);
}

}  // namespace

PatternRules BuiltInRules() {
  const std::pair<const char*, std::string (*)(Expansion&)> computed[] = {
      {"key", [](Expansion& e) { return e.at.key; }},
      {"other", [](Expansion& e) { return e.at.other_key; }},
      {"key-prefix", PrefixOfKeys},
      {"key-pattern", PatternOfKeys},
      {"unique", [](Expansion& e) { return e.at.unique; }},
      {"unique-number", UniqueNumber},
      {"value", DrawValue},
      {"padding", [](Expansion& e) { return std::string(e.at.sizes.name_bytes, '_'); }},
      {"round", [](Expansion& e) { return std::to_string(e.round); }},
      {"place", [](Expansion& e) { return std::to_string(e.random.Below(e.at.sizes.elements)); }},
      {"low-place",
       [](Expansion& e) { return std::to_string(e.random.Below(e.at.sizes.elements / 2)); }},
      {"signed-place", DrawIndex},
      {"length", [](Expansion& e) { return std::to_string(e.at.sizes.elements * 5 / 8); }},
      {"batch", DrawBatchSize<1, 3>},
      {"extra", DrawBatchSize<0, 1>},
      {"ttl-ms", DrawTime<1, false>},
      {"ttl-seconds", DrawTime<1000, false>},
      {"unix-ms", DrawTime<1, true>},
      {"unix-seconds", DrawTime<1000, true>},
      {"payload", DrawPayload},
      {"forged-payload", DrawForgedPayload},
      {"library-script", DrawLibraryScript},
      {"append-script", ScriptText<reference::kAppendScript>},
      {"unlock-script", ScriptText<reference::kUnlockScript>},
      {"extend-script", ScriptText<reference::kExtendScript>},
      {"set-and-fail-script", ScriptText<reference::kSetAndFailScript>},
      {"hset-and-fail-script", ScriptText<reference::kHsetAndFailScript>},
      {"undone-script", ScriptText<reference::kUndoneScript>},
      {"call-script", ScriptText<reference::kCallScript>},
      {"resp3-script", ScriptText<reference::kResp3Script>},
      {"picks-script", ScriptText<reference::kPicksScript>},
      {"scan-script", ScriptText<reference::kScanScript>},
      {"interpreted", ScriptText<reference::kInterpretedMark>},
      {"failing", ScriptText<reference::kFailingMark>},
      {"pcall-script", ScriptText<reference::kProtectedCallScript>},
  };
  PatternRules rules;
  for (const auto& [name, draw] : computed) rules[name] = ComputedPattern(draw);
  return rules;
}

}  // namespace paxosstore::sim
