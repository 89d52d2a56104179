// Compares what an engine shows with what it should. Each function says what is wrong; empty:
// nothing.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_CHECK_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_CHECK_H_

#include <paxsim/sim_random.h>

#include <memory>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "sim/store/library.h"
#include "tests/conformance/engine/truth.h"

namespace paxosstore {

// Printable, and short.
std::string Shown(std::string_view bytes);

// A cursor, and where it must be.
class Walk {
 public:
  // Both must outlive this.
  Walk(const ElementView& view, const Elements& expected)
      : cursor_(view.NewCursor()), expected_(expected) {}

  // False, and wrong, if the new cursor is valid.
  bool Begins();
  void ToFirst();
  void ToLast();
  void Seek(const std::string& name);
  void SeekBack(const std::string& name);
  void Next();
  void Previous();
  bool valid() const { return wrong_.empty() && at_ != expected_.end(); }
  const std::string& wrong() const { return wrong_; }

 private:
  void Look(const std::string& step);

  std::unique_ptr<ElementCursor> cursor_;
  const Elements& expected_;
  Elements::const_iterator at_ = expected_.end();
  std::string wrong_;
};

// Every element by Get, absent ones too; the cursor forward, backward, and by a random walk.
std::string CheckView(const ElementView& view, const Elements& expected, sim::RandomStream& stream);
// The same of the object as it is now, and the engine's own Get.
std::string CheckObject(const StorageEngine& engine, std::string_view object,
                        const Elements& expected, sim::RandomStream& stream);

// Reads the changes since `since` in pieces of `bytes_max`. `before` are the elements as of
// `since`, `now` the present ones.
std::string CheckChanges(const StorageEngine& engine, std::string_view object, EntryId since,
                         size_t bytes_max, const Elements& before, const Elements& now);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_CHECK_H_
