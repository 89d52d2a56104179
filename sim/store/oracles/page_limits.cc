// Oracle "pages keep their limits": HSCAN, SCAN and backups read a large object in pages. A page of
// a wrong size changes no reply, but it may not fit into a message or a transaction.
#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/base/threshold.h"
#include "core/model/object_dump.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class PageLimits final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnRequest(const ServedCall& call, const Request& request) override {
    if (request.commands.size() != 1) return;
    const model::Command& command = request.commands[0];
    if (command.spec == of_fields_ || command.spec == of_keys_ || command.spec == of_dump_)
      open_[call.ticket] = {command.spec, std::stoull(command.args[2])};
    if (model::IsDumpPage(command)) open_[call.ticket] = {of_dump_, UINT64_MAX};
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    const auto read = open_.extract(call.ticket);
    if (read.empty() || result.replies.empty() || result.replies[0].items.size() < 2) return;
    tally().Judged();
    const auto [spec, limit] = read.mapped();
    const Items items = result.replies[0].items;
    const char* const wrong = spec == of_dump_ ? FindWrongBatch(items.subspan(2), limit)
                                               : FindWrongPairs(items, limit, spec == of_fields_);
    if (wrong != nullptr) Fail("a page of " + call.object + " has " + wrong);
  }

 private:
  using Items = std::span<const model::Reply>;

  static uint64_t TextBytes(Items items) {
    uint64_t bytes = 0;
    for (const model::Reply& item : items) bytes += item.text.size();
    return bytes;
  }

  // Checks a page of fields with their values, or of keys with their types.
  static const char* FindWrongPairs(Items items, uint64_t pairs_max, bool are_fields) {
    if (items.size() / 2 > std::max<uint64_t>(pairs_max, 1)) return "too many names";
    const bool was_full = TextBytes(items.first(items.size() - 2)) >= model::kBytesOfPiece.value();
    return are_fields && was_full ? "too many bytes" : nullptr;
  }

  // A batch of a dump ends exactly where its next command would exceed a limit.
  static const char* FindWrongBatch(Items batches, uint64_t page_bytes_max) {
    const uint64_t bytes_max = THRESHOLD(kDumpBatchBytes, uint64_t{1} << 20).value();
    const uint64_t words_max = THRESHOLD(kDumpBatchWords, uint64_t{4096}).value();
    uint64_t page_bytes = 0, previous_words = 0;
    for (size_t i = 0; i < batches.size(); ++i) {
      const auto commands = model::DecodeBatch(batches[i].text);
      if (!commands.has_value()) return "a malformed batch";
      uint64_t bytes = 0, words = 0;
      for (const std::vector<std::string>& command : *commands) {
        if (HasTooManyElements(command)) return "a command with too many elements";
        for (const std::string& word : command) bytes += word.size();
        words += command.size();
        if (i > 0 && batches[i - 1].text.size() + bytes <= bytes_max &&
            previous_words + words <= words_max)
          return "a batch that ends early";
      }
      if (commands->size() > 1 && (bytes > bytes_max || words > words_max))
        return "a batch that is too large";
      page_bytes += bytes;
      previous_words = words;
    }
    const bool was_full = !batches.empty() && TextBytes(batches.first(batches.size() - 1)) >
                                                  THRESHOLD(kDumpBytes, UINT64_MAX).value();
    return was_full || page_bytes > page_bytes_max ? "too many bytes" : nullptr;
  }

  // Only a command with a single element may exceed the limit on bytes.
  static bool HasTooManyElements(const std::vector<std::string>& command) {
    const bool has_pairs = command[0] == "HSET" || command[0] == "ZADD";
    if (!has_pairs && command[0] != "RPUSH" && command[0] != "SADD") return false;
    const size_t step = has_pairs ? 2 : 1;
    uint64_t elements = 0, bytes = 0;
    for (size_t i = 1 + step; i < command.size(); i += step, ++elements) bytes += command[i].size();
    return elements > THRESHOLD(kRebuiltElements, uint64_t{100}).value() ||
           (elements > 1 && bytes > THRESHOLD(kRebuiltBytes, uint64_t{1} << 20).value());
  }

  const model::CommandSpec* const of_fields_ = model::FieldsFrom("", "").spec;
  const model::CommandSpec* const of_keys_ = model::ListKeys("", "", 0).spec;
  const model::CommandSpec* const of_dump_ = model::DumpObject("", 0, 0).spec;
  // The command and the requested limit of each open read, by ticket.
  std::map<uint64_t, std::pair<const model::CommandSpec*, uint64_t>> open_;
};
STORE_ORACLE(PageLimits, "pages keep their limits",
             "Scans and backups read an object in pages of a bounded size.");

}  // namespace
}  // namespace paxosstore::sim
