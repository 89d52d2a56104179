#include "sim/store/oracles/shadow/checked_view.h"

#include <iterator>
#include <utility>

#include "absl/strings/escaping.h"

namespace paxosstore::sim {
namespace {

class CheckedCursor final : public ElementCursor {
 public:
  CheckedCursor(std::unique_ptr<ElementCursor> cursor, const ExpectedElements* expected)
      : cursor_(std::move(cursor)),
        expected_(expected),
        elements_(*expected->elements),
        at_(elements_.end()) {}

  void SeekToFirst() override {
    cursor_->SeekToFirst();
    Expect(elements_.begin(), "SeekToFirst");
  }
  void SeekToLast() override {
    cursor_->SeekToLast();
    Expect(Before(elements_.end()), "SeekToLast");
  }
  // The target is looked up first, because `name` may point into the cursor.
  void Seek(std::string_view name) override {
    const Position target = elements_.lower_bound(name);
    cursor_->Seek(name);
    Expect(target, "Seek");
  }
  void SeekBack(std::string_view name) override {
    const Position target = Before(elements_.upper_bound(name));
    cursor_->SeekBack(name);
    Expect(target, "SeekBack");
  }
  void Next() override {
    cursor_->Next();
    Expect(at_ == elements_.end() ? at_ : std::next(at_), "Next");
  }
  void Previous() override {
    cursor_->Previous();
    Expect(Before(at_), "Previous");
  }

  bool Valid() const override { return cursor_->Valid(); }
  std::string_view name() const override { return cursor_->name(); }
  std::string_view value() const override { return cursor_->value(); }
  absl::Status status() const override { return cursor_->status(); }

 private:
  // The end of the map stands for a cursor that is not valid.
  using Position = ElementMap::const_iterator;

  Position Before(Position at) const {
    return at == elements_.begin() ? elements_.end() : std::prev(at);
  }

  void Expect(Position target, const char* move) {
    at_ = target;
    const bool valid = cursor_->Valid();
    if (!valid && !cursor_->status().ok()) return expected_->CheckError(cursor_->status());
    const bool exists = at_ != elements_.end();
    if (valid == exists && (!valid || (name() == at_->first && value() == at_->second))) return;
    expected_->Fail(
        std::string(move) + " leads to " +
        (valid ? QuoteBytes(name()) + " = " + QuoteBytes(value()) : "the end") + " instead of " +
        (exists ? QuoteBytes(at_->first) + " = " + QuoteBytes(at_->second) : "the end"));
  }

  const std::unique_ptr<ElementCursor> cursor_;
  const ExpectedElements* const expected_;
  const ElementMap& elements_;
  Position at_;
};

class CheckedView final : public ElementView {
 public:
  CheckedView(std::unique_ptr<ElementView> view, ExpectedElements expected)
      : view_(std::move(view)), expected_(std::move(expected)) {}

  absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override {
    absl::StatusOr<bool> found = view_->Get(name, value);
    expected_.CheckGet(name, found, *value);
    return found;
  }
  std::unique_ptr<ElementCursor> NewCursor() const override {
    return std::make_unique<CheckedCursor>(view_->NewCursor(), &expected_);
  }

 private:
  const std::unique_ptr<ElementView> view_;
  const ExpectedElements expected_;
};

}  // namespace

std::string QuoteBytes(std::string_view bytes) {
  constexpr size_t kShownMax = 48;
  return "\"" + absl::CHexEscape(std::string(bytes.substr(0, kShownMax))) +
         (bytes.size() > kShownMax ? "...\"" : "\"");
}

void ExpectedElements::Fail(const std::string& what) const {
  context->fail(kEngineShadowName, absl::CHexEscape(object) + ": " + what);
}

void ExpectedElements::CheckError(const absl::Status& error) const {
  if (context->engine_reads != nullptr && absl::IsResourceExhausted(error))
    return context->engine_reads->Exempt("the process has too many open files");
  if (context->engine_reads != nullptr)
    context->engine_reads->JudgedUnless(context->harmed(), kDiskIsHarmed);
  if (context->harmed()) return;
  Fail("a read fails although the disk is undamaged: " + std::string(error.message()));
}

void ExpectedElements::CheckElement(std::string_view name, const std::string* value) const {
  if (context->engine_reads != nullptr) context->engine_reads->Judged();
  const auto at = elements->find(name);
  const bool exists = at != elements->end();
  if (value == nullptr ? !exists : exists && *value == at->second) return;
  Fail("element " + QuoteBytes(name) + " is " + (value == nullptr ? "absent" : QuoteBytes(*value)) +
       " instead of " + (exists ? QuoteBytes(at->second) : "absent"));
}

void ExpectedElements::CheckGet(std::string_view name, const absl::StatusOr<bool>& found,
                                const std::string& value) const {
  if (!found.ok()) return CheckError(found.status());
  CheckElement(name, *found ? &value : nullptr);
}

std::unique_ptr<ElementView> NewCheckedView(std::unique_ptr<ElementView> view,
                                            ExpectedElements expected) {
  return std::make_unique<CheckedView>(std::move(view), std::move(expected));
}

}  // namespace paxosstore::sim
