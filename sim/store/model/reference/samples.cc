// The commands that return some elements of a set, hash or sorted set: at random, or by a cursor.
#include <algorithm>
#include <bitset>
#include <iterator>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

const std::string& NameOf(const std::string& member) { return member; }
template <typename Entry>
const std::string& NameOf(const Entry& entry) {
  return entry.first;
}

Reply ValueOf(const Set&, const std::string&) { return Reply::Null(); }
Reply ValueOf(const Hash& hash, const std::string& field) { return Reply::Bulk(hash.at(field)); }
Reply ValueOf(const SortedSet& set, const std::string& member) {
  return ScoreReply(set.at(member));
}

// Returns the number of arguments before the store's option SEED, which the model ignores.
size_t SizeWithoutSeed(Call& call) {
  size_t at = call.size() - 2;
  return call.size() > 2 && call.Take(&at, "seed") && ToInteger(call[at]) ? at - 1 : call.size();
}

void CollectTexts(const Reply& reply, List* texts) {
  if (reply.items.empty()) texts->push_back(reply.text);
  for (const Reply& item : reply.items) CollectTexts(item, texts);
}

// Picks up to `count` different names, or exactly -`count` names that may repeat. It takes each
// `stride`-th text of the client's reply as far as these are right.
template <typename Collection>
List PickAsSeen(Call& call, const Collection& all, int64_t count, size_t stride) {
  List seen, picked;
  if (call.seen() != nullptr) CollectTexts(*call.seen(), &seen);
  Set used;
  auto spare = all.begin();
  const int64_t wanted = all.empty() ? 0
                         : count < 0 ? -count
                                     : std::min<int64_t>(count, std::ssize(all));
  for (size_t at = 0; std::ssize(picked) < wanted; at += stride) {
    while (used.contains(NameOf(*spare))) ++spare;
    const bool is_right = at < seen.size() && all.contains(seen[at]) && !used.contains(seen[at]);
    picked.push_back(is_right ? seen[at] : NameOf(*spare));
    if (count > 0) used.insert(picked.back());
  }
  return picked;
}

template <typename Collection>
Reply RandomElements(Call& call) {
  const size_t size = SizeWithoutSeed(call);
  call.Require(size <= (std::is_same_v<Collection, Set> ? 2 : 3));
  const bool pairs = size == 3;
  if (pairs) call.Keyword(2, {std::is_same_v<Collection, Hash> ? "withvalues" : "withscores"});
  // A count may be refused if the length of the reply would overflow.
  const int64_t most = pairs && !call.saw_success() ? INT64_MAX / 2 : INT64_MAX;
  const int64_t count = size > 1 ? call.Integer(1, -1'000'000, most) : 1;
  const Collection& all = call.Get<Collection>(call[0]);
  std::vector<Reply> items;
  for (const std::string& name : PickAsSeen(call, all, count, pairs ? 2 : 1)) {
    items.push_back(Reply::Bulk(name));
    if (pairs) items.push_back(ValueOf(all, name));
  }
  if (size == 1) return items.empty() ? Reply::Null() : items[0];
  return pairs && !all.empty() ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

Reply Spop(Call& call) {
  const size_t size = SizeWithoutSeed(call);
  call.Require(size <= 2);
  const int64_t count = size == 2 ? call.Integer(1, 0) : 1;
  Set& set = call.Edit<Set>(call[0]);
  List picked = PickAsSeen(call, set, count, 1);
  // Without a reply, each subset is a choice. It is given by the gaps between its members.
  auto next = set.begin();
  for (size_t i = 0, spare = set.size() - picked.size();
       call.seen() == nullptr && i < picked.size(); ++i) {
    const size_t gap = call.execution().choices.Choose(spare + 1);
    spare -= gap;
    std::advance(next, gap);
    picked[i] = *next++;
  }
  for (const std::string& member : picked) set.erase(member);
  if (size == 2) return Reply::Set(AsBulks(picked));
  return picked.empty() ? Reply::Null() : Reply::Bulk(picked[0]);
}

// Removes the first item of a glob pattern, such as `a`, `?` or `[^a-c]`, and returns the bytes
// that it accepts.
std::bitset<256> TakeGlobItem(std::string_view& pattern) {
  const auto next = [&] {
    return static_cast<uint8_t>(std::exchange(pattern, pattern.substr(1))[0]);
  };
  const auto take = [&](char c, size_t size_min = 1) {
    return pattern.size() >= size_min && pattern[0] == c && next() != 0;
  };
  std::bitset<256> bytes;
  if (take('?') || take('*')) return ~bytes;
  if (take('\\', 2) || !take('[')) return bytes.set(next());
  const bool negated = take('^');
  while (!pattern.empty() && !take(']')) {
    const bool escaped = take('\\', 2);
    const size_t from = next(), to = !escaped && take('-', 2) ? next() : from;
    for (size_t byte = std::min(from, to); byte <= std::max(from, to); ++byte) bytes.set(byte);
  }
  return negated ? ~bytes : bytes;
}

// Returns the cursor at which a scan finds `name`: the high 52 bits of SplitMix64 of its FNV-1a
// hash. Cursors work at every node and never expire, so this function is a part of the
// specification.
uint64_t CursorOf(const std::string& name) {
  uint64_t hash = 0xcbf29ce484222325;
  for (const char byte : name) hash = (hash ^ static_cast<uint8_t>(byte)) * 0x100000001b3;
  hash += 0x9e3779b97f4a7c15;
  hash = (hash ^ hash >> 30) * 0xbf58476d1ce4e5b9;
  hash = (hash ^ hash >> 27) * 0x94d049bb133111eb;
  return (hash ^ hash >> 31) >> 12;
}

template <typename Collection>
Reply ScanElements(Call& call) {
  const uint64_t cursor = ToUnsigned("0" + call[1]).value_or(UINT64_MAX);
  call.Require(cursor >> 52 == 0);
  if (call.SkipsChecks(call[0])) return Reply::Array({Reply::Bulk("0"), Reply::Array({})});
  const CallOptions options(call, 2, {{"match", 1}, {"count", 1}});
  const auto count = static_cast<size_t>(options.Integer("count", 10, 1));
  const Collection& all = call.Get<Collection>(call[0]);
  std::vector<std::pair<uint64_t, std::string>> rest;
  for (const auto& element : all) {
    if (const uint64_t at = CursorOf(NameOf(element)); at >= cursor)
      rest.emplace_back(at, NameOf(element));
  }
  std::sort(rest.begin(), rest.end());
  List seen, page;
  if (call.seen() != nullptr) CollectTexts(*call.seen(), &seen);
  for (const auto& [at, name] : std::span(rest).first(std::min(count, rest.size()))) {
    if (options.Has("match") && !FitsGlob(name, call[options.At("match")])) continue;
    page.push_back(name);
    if (std::is_same_v<Collection, Set>) continue;
    // A score is a plain string here, whose digits may differ from the model's.
    const std::string score = ValueOf(all, name).text;
    const std::string& told = page.size() + 1 < seen.size() ? seen[page.size() + 1] : score;
    page.push_back(ToReal<double>(told) == ToReal<double>(score) ? told : score);
  }
  const uint64_t next = count < rest.size() ? rest[count].first : 0;
  return Reply::Array({Reply::Bulk(std::to_string(next)), Reply::Array(AsBulks(page))});
}

}  // namespace

bool FitsGlob(const std::string& text, std::string_view pattern) {
  // fits[n] is true if the part of the pattern read so far matches the first n bytes of `text`.
  std::vector<bool> fits(text.size() + 1);
  fits[0] = true;
  while (!pattern.empty()) {
    const bool star = pattern[0] == '*';
    const std::bitset<256> bytes = TakeGlobItem(pattern);
    const std::vector<bool> before = fits;
    fits[0] = star && before[0];
    for (size_t n = 0; n < text.size(); ++n) {
      fits[n + 1] =
          star ? before[n + 1] || fits[n] : before[n] && bytes[static_cast<uint8_t>(text[n])];
    }
  }
  return fits.back();
}

std::span<const CommandRow> SampleCommands() {
  static constexpr CommandRow kRows[] = {
      {"srandmember", kReads, 1, CommandRow::kAny, RandomElements<Set>},
      {"hrandfield", kReads, 1, CommandRow::kAny, RandomElements<Hash>},
      {"zrandmember", kReads, 1, CommandRow::kAny, RandomElements<SortedSet>},
      {"spop", kWrites, 1, CommandRow::kAny, Spop},
      {"sscan", kReads, 2, CommandRow::kAny, ScanElements<Set>},
      {"zscan", kReads, 2, CommandRow::kAny, ScanElements<SortedSet>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
