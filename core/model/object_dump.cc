#include "core/model/object_dump.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/imports.h"
#include "core/base/threshold.h"
#include "core/model/commands/families.h"
#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/rebuild.h"

namespace paxosstore::model {
namespace {

// The size limits of a batch. Only a batch with a single command may exceed them.
constexpr auto kBatchBytesMax = THRESHOLD(kDumpBatchBytes, size_t{1} << 20);
constexpr auto kBatchWordsMax = THRESHOLD(kDumpBatchWords, size_t{4096});

// A page of DumpInPages ends with the batch that takes it above this size.
constexpr auto kDumpPageBytes = THRESHOLD(kDumpBytes, uint64_t{1} << 20);

void AppendToBatch(const Words& words, std::string& batch) {
  PutVarint(batch, words.size());
  for (const std::string& word : words) PutBytes(batch, word);
}

// Cuts commands into batches, and keeps those that DumpObject asks for.
class BatchCutter {
 public:
  BatchCutter(uint64_t first, uint64_t bytes_max) : to_skip_(first), bytes_max_(bytes_max) {}

  // Ends the current batch if the command `words` does not fit into it. Returns the command's size.
  size_t MakeRoomFor(const Words& words) {
    size_t bytes = 0;
    for (const std::string& word : words) bytes += word.size();
    if (batch_.size() + bytes > kBatchBytesMax || words_ + words.size() > kBatchWordsMax) Cut();
    return bytes;
  }
  void Add(const Words& words) {
    const size_t bytes = MakeRoomFor(words);
    is_full_ |= to_skip_ == 0 && kept_bytes_ + batch_.size() + bytes > bytes_max_;
    is_full_ |= kept_bytes_ > THRESHOLD(kDumpBytes, kMadeBytesMax);
    if (is_full_) return;
    words_ += words.size();
    AppendToBatch(words, batch_);
  }
  bool is_full() const { return is_full_; }
  uint64_t kept_bytes() const { return kept_bytes_; }

  // Returns the complete batches as a page that others follow. They then count as skipped.
  Reply TakePage() {
    Reply page = TakeKept(/*has_more=*/true);
    for (size_t i = 2; i < page.items.size(); ++i)
      skipped_checksum_ = ExtendChecksum(skipped_checksum_, page.items[i].text);
    return page;
  }

  Reply Finish() && {
    Cut();
    return TakeKept(is_full_);
  }

 private:
  Reply TakeKept(bool has_more) {
    kept_bytes_ = 0;
    kept_.insert(kept_.begin(), {Reply::Integer(has_more ? 1 : 0),
                                 Reply::Integer(static_cast<int64_t>(skipped_checksum_))});
    return Reply::Array(std::exchange(kept_, {}));
  }

  void Cut() {
    if (batch_.empty() || is_full_) return;
    if (to_skip_ > 0) {
      --to_skip_;
      skipped_checksum_ = ExtendChecksum(skipped_checksum_, batch_);
    } else {
      kept_bytes_ += batch_.size();
      kept_.push_back(Reply::Bulk(std::move(batch_)));
    }
    batch_.clear();
    words_ = 0;
  }

  uint64_t to_skip_;
  const uint64_t bytes_max_;
  uint64_t kept_bytes_ = 0;
  uint64_t skipped_checksum_ = 0;
  std::string batch_;
  size_t words_ = 0;  // the number of words in batch_
  std::vector<Reply> kept_;
  bool is_full_ = false;
};

// Passes the commands of all keys to `add`, which fills `cutter`, and returns the cutter's reply.
// Expired keys are dumped with their expiry times. Removing them would turn this read into a write.
Reply DumpAllKeys(Keyspace& keys, BatchCutter& cutter, VisitWords add) {
  bool sound = true, wanted = true;
  keys.VisitAsStored([&](Keyspace& stored, const std::string& key) {
    sound = VisitReplacement(stored, key, [&](const Words& words) { return wanted = add(words); });
    return sound && wanted;
  });
  return sound ? std::move(cutter).Finish() : Reply::Error("ERR a row of the table is malformed");
}

Reply EvaluateDumpObject(const Command& command, Keyspace& keys) {
  BatchCutter cutter(static_cast<uint64_t>(ParseInt64(command.args[1]).value_or(0)),
                     static_cast<uint64_t>(ParseInt64(command.args[2]).value_or(0)));
  return DumpAllKeys(keys, cutter, [&](const Words& words) {
    cutter.Add(words);
    return !cutter.is_full();
  });
}

// The evaluation is aborted like a read that takes too long, so that the replica continues it on a
// snapshot. The reply is the dump of an empty object, which ObjectGate uses to hide an object.
Reply EvaluateDumpPage(const Command&, Keyspace& keys) {
  keys.elements().Fail(absl::CancelledError("a page of a dump needs a snapshot"));
  return BatchCutter(0, 0).Finish();
}

constexpr CommandSpec kDumpPageSpec = {"(dump a page of an object)",
                                       4,
                                       kRead,
                                       1,
                                       1,
                                       1,
                                       CommandGroup::kGeneric,
                                       "1.1.0",
                                       "Returns a part of a snapshot as commands",
                                       EvaluateDumpPage};

}  // namespace

Command DumpObject(std::string object, uint64_t first, uint64_t bytes_max) {
  static constexpr CommandSpec kSpec = {"(dump an object)",
                                        4,
                                        kRead,
                                        1,
                                        1,
                                        1,
                                        CommandGroup::kGeneric,
                                        "0.3.0",
                                        "Returns all keys as commands",
                                        EvaluateDumpObject};
  return {&kSpec, {std::move(object), std::to_string(first), std::to_string(bytes_max)}};
}

Command DumpPage(std::string object, int64_t backup, uint64_t checksum) {
  return {
      &kDumpPageSpec,
      {std::move(object), std::to_string(backup), std::to_string(static_cast<int64_t>(checksum))}};
}

bool IsDumpPage(const Command& command) { return command.spec == &kDumpPageSpec; }

Reply DumpInPages(Keyspace& keys, absl::FunctionRef<bool(Reply page)> visit) {
  BatchCutter cutter(0, UINT64_MAX);
  return DumpAllKeys(keys, cutter, [&](const Words& words) {
    cutter.MakeRoomFor(words);
    if (cutter.kept_bytes() > kDumpPageBytes && !visit(cutter.TakePage())) return false;
    cutter.Add(words);
    return true;
  });
}

std::string EncodeBatch(const std::vector<Words>& commands) {
  std::string batch;
  for (const Words& words : commands) AppendToBatch(words, batch);
  return batch;
}

uint64_t ExtendChecksum(uint64_t checksum, std::string_view bytes) {
  return MixSeed(checksum ^ (uint64_t{bytes.size()} << 32 | Crc32c(bytes)));
}

std::optional<std::vector<Words>> DecodeBatch(std::string_view batch) {
  std::vector<Words> commands;
  for (Decoder in(batch); !in.Finished();) {
    Words& words = commands.emplace_back();
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) words.emplace_back(in.Bytes());
    const CommandSpec* const spec = in.ok() && !words.empty() ? FindCommand(words[0]) : nullptr;
    if (spec == nullptr) return std::nullopt;
    if (!IsUsedToRebuild(spec->name) && spec->name != "del" && spec->name != "pexpireat")
      return std::nullopt;
  }
  return commands.empty() ? std::nullopt : std::optional(std::move(commands));
}

}  // namespace paxosstore::model
