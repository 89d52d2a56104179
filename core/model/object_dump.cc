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

// Cuts commands into batches, and keeps those that DumpObject asks for.
class BatchCutter {
 public:
  BatchCutter(uint64_t first, uint64_t bytes_max) : to_skip_(first), bytes_max_(bytes_max) {}

  void Add(const Words& words) {
    size_t bytes = 0;
    for (const std::string& word : words) bytes += word.size();
    if (batch_.size() + bytes > kBatchBytesMax || words_ + words.size() > kBatchWordsMax) Cut();
    is_full_ |= to_skip_ == 0 && kept_bytes_ + batch_.size() + bytes > bytes_max_;
    is_full_ |= kept_bytes_ > THRESHOLD(kDumpBytes, kMadeBytesMax);
    if (is_full_) return;
    words_ += words.size();
    PutVarint(batch_, words.size());
    for (const std::string& word : words) PutBytes(batch_, word);
  }
  bool is_full() const { return is_full_; }

  Reply Finish() && {
    Cut();
    kept_.insert(kept_.begin(), {Reply::Integer(is_full_ ? 1 : 0),
                                 Reply::Integer(static_cast<int64_t>(skipped_checksum_))});
    return Reply::Array(std::move(kept_));
  }

 private:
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

// Expired keys are dumped with their expiry times. Removing them would turn this read into a write.
Reply EvaluateDumpObject(const Command& command, Keyspace& keys) {
  BatchCutter cutter(static_cast<uint64_t>(ParseInt64(command.args[1]).value_or(0)),
                     static_cast<uint64_t>(ParseInt64(command.args[2]).value_or(0)));
  bool sound = true;
  keys.VisitAsStored([&](Keyspace& stored, const std::string& key) {
    sound = VisitReplacement(stored, key, [&](const Words& words) {
      cutter.Add(words);
      return !cutter.is_full();
    });
    return sound && !cutter.is_full();
  });
  return sound ? std::move(cutter).Finish() : Reply::Error("ERR a row of the table is malformed");
}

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
