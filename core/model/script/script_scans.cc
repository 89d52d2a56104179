#include "core/model/script/script_scans.h"

#include <algorithm>
#include <utility>

#include "core/base/imports.h"
#include "core/base/threshold.h"
#include "core/model/cursor.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "core/model/hashes/hash_scan.h"
#include "core/model/number.h"
#include "core/model/script/lua_state.h"

namespace paxosstore::model {
namespace {

// Lua prints a number of this many bits without an exponent.
constexpr int kScriptCursorBits = 46;

std::optional<uint64_t> ParseScriptCursor(std::string_view text) {
  const std::optional<uint64_t> cursor = ParseCursor(text);
  return cursor.value_or(0) >> kScriptCursorBits == 0 ? cursor : std::nullopt;
}

// Records the work of reading a key or field of `bytes`. Returns false if the scan may as well
// stop, because the script will be ended for taking too long.
bool ChargeScan(ScriptRun& run, size_t bytes) {
  constexpr uint64_t kNameWork = 50;
  run.scan_work += kNameWork + bytes / 4;
  return run.scan_work <= LuaState::kWorkMax;
}

// Reduces `names` to the page that begins at `cursor`, and returns the cursor of the next page.
// Each call of a scan reads all names, so pages are large even if `count` is small.
uint64_t KeepPage(std::vector<std::string>& names, uint64_t cursor, uint64_t count) {
  constexpr auto kPageNamesMin = THRESHOLD(kScriptScanNames, uint64_t{4096});
  const auto place_of = [](const std::string& name) {
    return (MixSeed(HashOfName(name)) >> (64 - kScriptCursorBits)) | 1;
  };
  std::erase_if(names, [&](const std::string& name) { return place_of(name) < cursor; });
  count = std::max(count, kPageNamesMin.value());
  if (!CROSSES(kScriptScanNames, names.size() > count)) return 0;
  std::vector<uint64_t> places(names.size());
  std::ranges::transform(names, places.begin(), place_of);
  std::ranges::nth_element(places, places.begin() + static_cast<ptrdiff_t>(count));
  const uint64_t next = places[count];
  std::erase_if(names, [&](const std::string& name) { return place_of(name) >= next; });
  return next;
}

// Returns the keys that match `options`, or nullopt if the pattern could also match keys outside
// the script's object.
std::optional<std::vector<std::string>> MatchingKeys(ScriptRun& run, const CursorOptions& options) {
  constexpr auto kKeysAtOnce = THRESHOLD(kScriptScanKeys, size_t{256});
  const std::string prefix = LiteralPrefixOf(options.pattern.value_or("*"));
  // Two different keys are in one object only if their common prefix determines the object.
  if (!MayUseKey(run, prefix + "a") || !MayUseKey(run, prefix + "b")) return std::nullopt;
  std::vector<std::string> names;
  std::string from = prefix;
  // The batches start small, so that few keys beyond the prefix are read.
  for (size_t batch = 1;; batch = kKeysAtOnce.Cap(2 * batch)) {
    const Keyspace::Found found = run.keys.FindFrom(from, batch);
    run.scan_work += found.value_bytes / LuaState::kBytesEach;
    for (const auto& [key, type] : found.keys) {
      if (!key.starts_with(prefix) || !ChargeScan(run, key.size())) return names;
      const bool has_type = !options.type || EqualsIgnoreCase(*options.type, ToString(type));
      if (has_type && options.Wants(key)) names.push_back(key);
    }
    if (!found.rest.has_value() && found.keys.size() < batch) return names;
    from = (found.rest.has_value() ? *found.rest : found.keys.back().first) + '\0';
  }
}

Reply WidePatternError() {
  return Reply::Error(
      std::string("ERR a script can list only the keys of its own object: begin the pattern with "
                  "the {tag} or the declared prefix of its KEYS") +
      kRestriction);
}

}  // namespace

Reply KeysInScript(ScriptRun& run, std::vector<std::string>& argv) {
  if (auto refusal = CheckGlobWithin(run.key_prefixes, argv[1])) return *std::move(refusal);
  CursorOptions options;
  options.pattern = argv[1];
  auto names = MatchingKeys(run, options);
  return names.has_value() ? Reply::Array(Bulks(*std::move(names))) : WidePatternError();
}

Reply ScanInScript(ScriptRun& run, std::vector<std::string>& argv) {
  const std::optional<uint64_t> cursor = ParseScriptCursor(argv[1]);
  if (!cursor.has_value()) return CursorError();
  std::optional<Reply> error;
  const CursorOptions options = ParseCursorOptions(argv, 2, error, /*may_have_type=*/true);
  if (!error.has_value()) error = CheckGlobWithin(run.key_prefixes, options.pattern.value_or("*"));
  if (error.has_value()) return *std::move(error);
  auto names = MatchingKeys(run, options);
  if (!names.has_value()) return WidePatternError();
  const uint64_t next = KeepPage(*names, *cursor, options.count);
  return CursorReply(next, Bulks(*std::move(names)));
}

Reply HashScanInScript(ScriptRun& run, std::vector<std::string>& argv) {
  if (auto refusal = CheckNameWithin(run.key_prefixes, argv[1])) return *std::move(refusal);
  if (!MayUseKey(run, argv[1])) return ForeignKeyError();
  const std::optional<uint64_t> cursor = ParseScriptCursor(argv[2]);
  if (!cursor.has_value()) return CursorError();
  const Hash hash(run.keys, argv[1]);
  if (hash.wrong_type()) return WrongTypeError();
  std::optional<Reply> error;
  const CursorOptions options = ParseCursorOptions(argv, 3, error);
  if (error.has_value()) return *std::move(error);
  // Pages are large if each call reads the whole hash. Also, scripts may rely on getting a small
  // hash in one page, as they do from Redis.
  constexpr auto kLargePage = THRESHOLD(kScriptScanNames, uint64_t{4096});
  const bool keeps_count = hash.is_scattered() && hash.size() > kLargePage.value() / 8;
  const uint64_t count = keeps_count ? options.count : std::max(options.count, kLargePage.value());
  // A cursor is twice the place plus 1, because 0 means that the scan has ended.
  HashPage page = ReadHashPage(hash, {kScriptCursorBits - 1, *cursor / 2, count},
                               [&](std::string_view field, std::string_view value) {
                                 return ChargeScan(run, field.size() + value.size());
                               });
  const uint64_t next = page.next.has_value() ? 2 * *page.next + 1 : 0;
  std::vector<Reply> items;
  for (auto& [field, value] : page.fields) {
    if (!options.Wants(field)) continue;
    items.push_back(Reply::Bulk(field));
    items.push_back(Reply::Bulk(std::move(value)));
  }
  return CursorReply(next, std::move(items));
}

}  // namespace paxosstore::model
