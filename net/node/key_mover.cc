#include "net/node/key_mover.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/command_table.h"
#include "core/model/move_marker.h"
#include "core/model/object_dump.h"
#include "core/model/rebuild.h"
#include "net/server/submit_all.h"

namespace paxosstore {
namespace {

constexpr auto kSourcesOfPage = THRESHOLD(kMovedObjects, uint32_t{256});
constexpr auto kSmallSourceBytesMax = THRESHOLD(kMovedObjectBytes, uint64_t{128} << 10);
// The batches of dumps are joined into writes of up to this size.
constexpr auto kJoinedBytesMax = THRESHOLD(kMovedBytes, size_t{64} << 10);
constexpr Duration kMoveRetryDelay = Milliseconds(20);
constexpr Duration kMoveRetryTimeMax = Seconds(10);

model::Command ParseDumped(model::Words words) {
  return std::get<model::Command>(model::ParseCommand(std::move(words)));
}

}  // namespace

KeyMover::KeyMover(Context context, const DeclarationRecord& record)
    : context_(context),
      move_id_(record.move->id),
      task_(record.next.has_value()                                  ? Task::kCopy
            : record.agreed.Uses(record.move->targets.names().at(0)) ? Task::kClearSources
                                                                     : Task::kClearTargets),
      later_targets_(record.move->targets.names()) {}

template <typename Function>
auto KeyMover::WhileRunning(Function work) {
  return [weak = weak_from_this(), work = std::move(work)](auto... arguments) mutable {
    const std::shared_ptr<KeyMover> self = weak.lock();
    if (self != nullptr && !self->result_.has_value()) work(std::move(arguments)...);
  };
}

void KeyMover::Continue() {
  if (!writes_.empty()) return WriteNext();
  if (!large_sources_.empty()) return ReadLargeSource();
  if (!sources_.empty()) return VisitSources();
  if (shards_left_ > 0) return ListSources(context_.clock->Now());
  if (!later_targets_.empty()) return BeginTarget();
  result_ = absl::OkStatus();
}

void KeyMover::BeginTarget() {
  target_ = std::move(later_targets_.back());
  later_targets_.pop_back();
  listed_upto_ = prefix_ = target_.substr(kPrefixMarker.size());
  // This write has an id, so it takes a log entry even if the target is empty. Therefore no earlier
  // proposal can be chosen after it.
  if (task_ != Task::kClearSources) writes_.push_back({model::ClearObject(target_)});
  if (task_ == Task::kCopy ||
      (task_ == Task::kClearSources && !PLANTED_BUG(kMovedKeysLeftBehind))) {
    sources_.push_back(prefix_);  // The listings begin after this name.
    shards_left_ = context_.backend->shards();
  }
  Continue();
}

void KeyMover::ListSources(Instant since) {
  const auto take = [this, since](ObjectPage page) {
    if (!page.refused.empty())
      return RetryOrFail(since, page.refused, [this, since] { ListSources(since); });
    for (std::string& object : page.objects) {
      if (object.starts_with(prefix_) && !IsDeclaredObject(object))
        sources_.push_back(std::move(object));
    }
    DECISION(target_, "finds the sources {} of a key move", sources_);
    listed_upto_ = page.upto;
    if (!CROSSES(kMovedObjects, !page.finished) || !page.upto.starts_with(prefix_)) {
      --shards_left_;
      listed_upto_ = prefix_;
    }
    Continue();
  };
  context_.backend->ListObjects(shards_left_ - 1, listed_upto_, kSourcesOfPage, WhileRunning(take));
}

void KeyMover::VisitSources() {
  const auto open =
      std::make_shared<size_t>(std::min(sources_.size(), net::RequestsAtOnce(*context_.backend)));
  for (size_t i = 0; i < *open; ++i, sources_.pop_back()) {
    const std::string& source = sources_.back();
    const model::Command command = task_ == Task::kCopy
                                       ? model::DumpObject(source, 0, kSmallSourceBytesMax)
                                       : model::ClearObject(source);
    Send(RequestFor(source, {command}), [this, open, source](Result result) {
      if (const model::Reply& dump = result.replies.back(); task_ == Task::kCopy) {
        const bool is_large = CROSSES(kMovedObjectBytes, dump.items.at(0).integer != 0);
        is_large ? large_sources_.push_back(source) : QueueWrites(dump);
      }
      ++visited_objects_;
      if (--*open == 0) Continue();
    });
  }
}

void KeyMover::ReadLargeSource() {
  const std::string& source = large_sources_.back();
  const model::Command command = model::DumpPage(source, static_cast<int64_t>(move_id_), checksum_);
  Send(RequestFor(source, {command}), [this](Result result) {
    const model::Reply& dump = result.replies.back();
    QueueWrites(dump);
    for (size_t i = 2; i < dump.items.size(); ++i)
      checksum_ = model::ExtendChecksum(checksum_, dump.items[i].text);
    if (dump.items[0].integer == 0) {
      large_sources_.pop_back();
      checksum_ = 0;
    }
    Continue();
  });
}

void KeyMover::QueueWrites(const model::Reply& dump) {
  for (size_t i = 2; i < dump.items.size(); ++i) {
    const std::string& batch = dump.items[i].text;
    if (writes_.empty() || last_write_bytes_ + batch.size() > kJoinedBytesMax) {
      writes_.emplace_back();
      last_write_bytes_ = 0;
    }
    last_write_bytes_ += batch.size();
    auto commands = model::DecodeBatch(batch);
    CHECK(commands.has_value());
    for (model::Words& words : *commands) writes_.back().push_back(ParseDumped(std::move(words)));
  }
}

// The target's version is read first and becomes part of the write's id, so that the target
// recognises all retries of the write.
void KeyMover::WriteNext() {
  Send(RequestFor(target_, {}), [this](Result read) {
    Request write = RequestFor(target_, writes_.front());
    write.id = {context_.client, ++sequence_, read.version};
    write.restores = true;
    Send(std::move(write), [this](Result) {
      writes_.pop_front();
      Continue();
    });
  });
}

bool KeyMover::SplitWrite() {
  Commands& commands = writes_.front();
  if (commands.size() == 1 && !model::IsAboutWholeObject(commands[0])) {
    model::Words words = std::move(commands[0].args);
    words.insert(words.begin(), absl::AsciiStrToUpper(std::string(commands[0].spec->name)));
    commands.clear();
    for (model::Words& half : model::HalvesOf(std::move(words)))
      commands.push_back(ParseDumped(std::move(half)));
  }
  if (commands.size() == 1) return false;
  const auto middle = commands.begin() + std::ssize(commands) / 2;
  Commands first(commands.begin(), middle);
  commands.erase(commands.begin(), middle);
  writes_.push_front(std::move(first));
  return true;
}

Request KeyMover::RequestFor(const std::string& object, Commands commands) const {
  commands.insert(commands.begin(), model::MoveMarker(object, move_id_));
  return {object, std::move(commands), {}};
}

void KeyMover::Send(Request request, ResultHandler done) {
  Attempt(std::move(request), std::move(done), context_.clock->Now(), /*may_be_done=*/false);
}

void KeyMover::Attempt(Request request, ResultHandler done, Instant since, bool may_be_done) {
  auto handle = [=, this](Result result) {
    if (result.outcome == Outcome::kOk && !result.replies.empty()) {
      for (const model::Reply& reply : result.replies) {
        if (reply.kind == model::Reply::Kind::kError)
          return Fail(request.object + ": " + reply.text);
      }
      return done(std::move(result));
    }
    // A write that is refused for good is too large.
    if (result.for_good && request.restores && !may_be_done && SplitWrite()) return Continue();
    const std::string why = request.object + ": " + result.reason;
    if (result.for_good || result.outcome == Outcome::kExpired) return Fail(why);
    const bool is_in_doubt = may_be_done || result.outcome != Outcome::kRefused;
    RetryOrFail(since, why, [=, this] { Attempt(request, done, since, is_in_doubt); });
  };
  context_.backend->Submit(std::move(request), WhileRunning(std::move(handle)));
}

void KeyMover::RetryOrFail(Instant since, const std::string& why, std::function<void()> retry) {
  if (context_.clock->Now() - since > kMoveRetryTimeMax) return Fail(why);
  context_.executor->After(kMoveRetryDelay, WhileRunning(std::move(retry)));
}

void KeyMover::Fail(const std::string& why) { result_ = absl::AbortedError(absl::CEscape(why)); }

}  // namespace paxosstore
