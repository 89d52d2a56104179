#include "storage/main_delta/merge_job.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::main_delta {

MergeJob::MergeJob(MainPartPtr main, DeltaLayers layers, LogRecord switch_record, MainStore* store,
                   const MainDeltaOptions& options)
    : view_(main, std::move(layers)),
      switch_record_(std::move(switch_record)),
      store_(store),
      options_(options),
      builder_(options.block_bytes) {
  for (const auto& layer : view_.layers()) bytes_max_ += layer->bytes();
  Plan(main);
}

void MergeJob::Plan(const MainPartPtr& main) {
  const size_t count = main == nullptr ? 0 : main->runs.size();
  if (count == 0) {
    plan_.push_back({nullptr, {}, {}});
    return;
  }
  const auto& runs = main->runs;
  const auto begin_of = [&](size_t i) { return i == 0 ? std::string() : runs[i]->place().first; };
  const auto end_of = [&](size_t i) { return i + 1 == count ? std::string() : begin_of(i + 1); };
  std::vector<bool> rewrite(count), touched(count);
  for (size_t i = 0; i < count; ++i) {
    const auto touches = [&](const auto& layer) { return layer->Touches(begin_of(i), end_of(i)); };
    touched[i] = std::any_of(view_.layers().begin(), view_.layers().end(), touches);
  }
  for (size_t i = 0; i < count; ++i) {
    const bool small = runs[i]->place().bytes() < options_.run_bytes / 2;
    const bool beside = (i > 0 && touched[i - 1]) || (i + 1 < count && touched[i + 1]);
    // If a run is rewritten only to empty its file, its small neighbours are left alone. Rewriting
    // them would make garbage in another file, which might have to be emptied in turn, without end.
    rewrite[i] = touched[i] || (small && beside) || store_->Emptying(runs[i]->place().file);
    SOMETIMES_IF(small && !rewrite[i] && i > 0 && store_->Emptying(runs[i - 1]->place().file),
                 kSmallRunLeftBesideMovedRun);
    if (rewrite[i] && !main->IsHidden(i, view_.layers())) bytes_max_ += runs[i]->place().bytes();
  }
  for (size_t i = 0; i < count; ++i) {
    if (!rewrite[i]) {
      plan_.push_back({runs[i], {}, {}});
    } else if (i > 0 && rewrite[i - 1]) {
      plan_.back().to = end_of(i);
    } else {
      plan_.push_back({nullptr, begin_of(i), end_of(i)});
    }
  }
}

absl::Status MergeJob::Step(uint64_t bytes) {
  while (!finished() && bytes > 0) {
    Piece& piece = plan_[piece_];
    if (piece.kept == nullptr) {
      RETURN_IF_ERROR(WriteSome(piece, bytes));
      if (cursor_ != nullptr) return absl::OkStatus();  // there is more of it
    } else {
      runs_.push_back(piece.kept);
      --bytes;
    }
    if (++piece_ == plan_.size()) Finish();
  }
  return absl::OkStatus();
}

absl::Status MergeJob::WriteSome(const Piece& piece, uint64_t& bytes) {
  if (cursor_ == nullptr) {
    cursor_ = view_.NewCursor();
    cursor_->Seek(piece.from);
  }
  while (cursor_->Valid() && (piece.to.empty() || cursor_->name() < piece.to)) {
    if (bytes == 0) return absl::OkStatus();
    builder_.Add(cursor_->name(), cursor_->value());
    bytes -= std::min<uint64_t>(bytes, cursor_->name().size() + cursor_->value().size() + 1);
    cursor_->Next();
    const bool full =
        CROSSES(kRunBytes, builder_.bytes() >= options_.run_bytes) || BUGGIFY(kTinyRun);
    if (full) RETURN_IF_ERROR(FinishRun());
  }
  RETURN_IF_ERROR(cursor_->status());
  if (!builder_.empty()) RETURN_IF_ERROR(FinishRun());
  cursor_.reset();
  return absl::OkStatus();
}

absl::Status MergeJob::FinishRun() {
  absl::StatusOr<std::shared_ptr<const Run>> run = store_->Append(builder_.Finish());
  write_failed_ = !run.ok();
  if (!run.ok()) return run.status();
  written_.push_back((*run)->place());
  runs_.push_back(*std::move(run));
  return absl::OkStatus();
}

void MergeJob::Finish() {
  for (const auto& run : runs_) switch_record_.runs.push_back(run->place());
}

}  // namespace paxosstore::storage::main_delta
