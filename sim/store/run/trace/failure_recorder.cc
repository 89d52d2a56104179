#include "sim/store/run/trace/failure_recorder.h"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "absl/strings/ascii.h"
#include "sim/store/model/history/linearizability.h"
#include "sim/store/oracles/oracle.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kSearchBudget = 2'000'000;

// Returns the number after the first occurrence of `word` that is followed by one, or 0.
uint64_t NumberAfter(std::string_view text, std::string_view word) {
  for (size_t at = text.find(word); at != text.npos; at = text.find(word, at + 1)) {
    const std::string_view rest = text.substr(at + word.size());
    uint64_t number = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), number);
    if (error == std::errc()) return number;
  }
  return 0;
}

// Returns the first position of the whole `name` in `text`, or npos: c1#2 does not match c1#23.
size_t FindName(std::string_view text, std::string_view name) {
  const auto is_in_word = [text](size_t at) {
    return at < text.size() && absl::ascii_isalnum(static_cast<unsigned char>(text[at]));
  };
  if (name.empty()) return text.npos;
  for (size_t at = text.find(name); at != text.npos; at = text.find(name, at + 1)) {
    if ((at == 0 || !is_in_word(at - 1)) && !is_in_word(at + name.size())) return at;
  }
  return text.npos;
}

// Returns the first of the `nodes` that `text` names as "n2" or "node 2", or the null id.
NodeId FirstNodeIn(std::string_view text, uint32_t nodes) {
  std::pair<size_t, uint32_t> first(text.npos, 0);
  for (uint32_t node = 1; node <= nodes; ++node) {
    for (const char* prefix : {"n", "node "})
      first = std::min(first, {FindName(text, prefix + std::to_string(node)), node});
  }
  return NodeId(first.second);
}

ObjectIndex FirstObjectIn(std::string_view text, const std::vector<std::string>& objects) {
  std::pair<size_t, ObjectIndex> first(text.npos, 0);
  for (ObjectIndex i = 0; i < objects.size(); ++i)
    first = std::min(first, {FindName(text, objects[i]), i});
  return first.first == text.npos ? kNoObject : first.second;
}

}  // namespace

void FailureRecorder::Hear(const Report& report) {
  if (book_->judge().failed()) return;
  last_ = report;
  heard_ = book_->Now();
}

void FailureRecorder::Finish(const Failure& failure) {
  TracedFailure traced;
  traced.failure = failure;
  // An oracle for votes checks a report as soon as it arrives, so the last report is relevant
  // only if it came in the failing event. Checks at the end of a run have no report.
  const bool told = last_.has_value() && heard_.event == failure.moment.event &&
                    heard_.time == failure.moment.time;
  if (told && (JudgesVotes(failure.oracle) || failure.oracle == "check")) {
    const ReportSubject subject = SubjectOf(*last_);
    traced.node = NodeOf(*last_);
    if (!subject.object.empty()) traced.object = book_->Number(subject.object);
    traced.entry = subject.entry;
    traced.told = ToString(*last_);
  }
  traced.explanation = StackText(failure.stack);
  ReadWords(&traced);
  MarkNamedOperations(&traced);
  if (failure.oracle == "linearizability") ExplainHistory(&traced);
  book_->trace().failure = std::move(traced);
}

void FailureRecorder::ReadWords(TracedFailure* traced) {
  const std::string_view what = traced->failure.what;
  const std::vector<std::string>& objects = book_->trace().objects;
  if (traced->object == kNoObject) traced->object = FirstObjectIn(what, objects);
  // An entry that the failure text names takes precedence over the entry of the last report.
  if (traced->object != kNoObject &&
      FindName(what, objects[traced->object] + " entry") != what.npos) {
    traced->entry = EntryId(NumberAfter(what, " entry "));
  }
  if (traced->node == NodeId()) traced->node = FirstNodeIn(what, book_->trace().nodes);
}

void FailureRecorder::MarkNamedOperations(TracedFailure* traced) {
  const std::string_view what = traced->failure.what;
  if (what.find('#') == what.npos || traced->failure.oracle == "linearizability") return;
  for (TracedOperation& operation : book_->trace().operations) {
    if (FindName(what, operation.name) == what.npos) continue;
    operation.guilty = true;
    traced->entry = EntryId();  // the failure concerns the whole operation, not one entry
    if (traced->object == kNoObject) traced->object = operation.object;
  }
}

void FailureRecorder::ExplainHistory(TracedFailure* traced) {
  const History& history = book_->history();
  if (traced->object >= history.objects()) return;
  const std::vector<Operation>& operations = history.of(traced->object);
  const Evidence evidence = FindEvidence(operations, kSearchBudget);
  if (evidence.guilty.empty()) return;
  std::string text = "No order of these operations explains their answers";
  if (!evidence.before.empty()) text += "; before them the object held: " + evidence.before;
  for (const Bar& bar : evidence.guilty) {
    // No two operations start at one event of the history.
    const auto it = std::find_if(operations.begin(), operations.end(),
                                 [&](const Operation& o) { return o.start == bar.span.start; });
    if (it == operations.end()) continue;
    text += "\n" + ToString(*it);
    const auto index = static_cast<uint32_t>(it - operations.begin());
    if (TracedOperation* const guilty = operations_->Find(History::Handle{traced->object, index})) {
      guilty->guilty = true;
    }
  }
  traced->explanation = std::move(text);
}

}  // namespace paxosstore::sim
