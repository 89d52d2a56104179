#include "sim/store/run/trace/store_recorder.h"

#include <variant>

#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {
namespace {

// Returns the family under which the page of a run lists `message`.
const char* TracedFamilyOf(const Message& message) {
  if (std::holds_alternative<PaxosMessage>(message.body)) return "consensus";
  // The items of a RowMessage are traced separately, so this one has only empty bitmaps.
  if (std::holds_alternative<RowMessage>(message.body)) return "upkeep";
  const bool reads = std::holds_alternative<ReadQuery>(message.body) ||
                     std::holds_alternative<ReadReply>(message.body) || IsBundle(message);
  return reads ? "reads" : "upkeep";
}

}  // namespace

StoreRecorder::StoreRecorder(World* world, Trace* trace)
    : Recorder(world, trace),
      world_(world),
      book_(world, this, &world->history(), world->options(), trace),
      states_(&book_, &world->oracles()),
      operations_(&book_),
      failure_(&book_, &operations_) {}

void StoreRecorder::Hear(const Report& report) {
  failure_.Hear(report);
  states_.Hear(report);
}

std::vector<Frame> StoreRecorder::PartsOf(const Frame& frame) {
  return world_->sent_items().empty() ? std::vector{frame} : FramesOf(world_->sent_items());
}

void StoreRecorder::Describe(const Frame& frame, TracedMessage* traced) {
  const auto& message = static_cast<const Message&>(*frame);
  const ReportSubject subject = SubjectOf(message);
  if (!subject.object.empty()) traced->object = book_.Number(subject.object);
  traced->entry = subject.entry;
  traced->text = ToString(message) + (world_->sent_items().empty() ? "" : " (bundled)");
  traced->family = TracedFamilyOf(message);
  traced->background = std::holds_alternative<Heartbeat>(message.body);
}

void StoreRecorder::Finish() {
  RecordEnd();
  if (const auto& failure = book_.judge().failure()) failure_.Finish(*failure);
}

}  // namespace paxosstore::sim
