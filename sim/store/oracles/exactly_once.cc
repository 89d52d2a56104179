// Oracle "exactly once": a request takes effect in at most one entry of the log, an answer names
// this entry, and a request that was reported as not done never takes effect.
#include "core/model/reply.h"
#include "core/paxos/value.h"
#include "core/paxoslog/request_window.h"
#include "sim/store/model/history/history.h"
#include "sim/store/model/history/sequential.h"
#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

class ExactlyOnce final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  // This also records in the history which operations took effect at the entry.
  void OnFirstLearnt(const ObjectTrack& object, EntryId entry, const Value& value) override {
    if (object.index >= history().objects()) return;
    const absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value.window);
    if (!window.ok()) {
      Fail("entry " + ToString(entry) +
           " carries an unreadable request window: " + std::string(window.status().message()));
      return;
    }
    uint32_t position = 0;
    for (const RequestWindow::ClientSlot& slot : window->clients()) {
      if (slot.entry != entry) continue;
      // Skip requests whose id a replica has assigned because the client gave none.
      if ((slot.client.value() & RequestId::kByReplica) != 0) continue;
      if (slot.answer == model::EncodeReplies({})) continue;  // An aborted EXEC has no effect.
      const std::optional<History::Handle> handle = history().Find(slot.client, slot.sequence);
      if (!handle.has_value() || handle->object != object.index) {
        Fail("entry " + ToString(entry) + " names a request that no client sent: c" +
             ToString(slot.client) + "#" + std::to_string(slot.sequence));
        return;
      }
      const EntryId before = history().MarkEffect(*handle, entry, position++);
      if (before.value() != 0) {
        Fail("took effect at entry " + ToString(before) + " and at entry " + ToString(entry) +
             ": " + ToString(history().at(*handle)));
      }
    }
  }

  void OnEnd() override {
    for (uint32_t object = 0; object < history().objects(); ++object) {
      for (const Operation& operation : history().of(object)) CheckOne(operation);
    }
  }

 private:
  void CheckOne(const Operation& operation) {
    if (operation.effect_entry.value() == 0) return;
    // A read causes a log entry only when it deletes an expired key. Clients cannot observe that
    // deletion, so a read may have an entry although it was refused or answered by a retry.
    if (!MayWrite(operation)) return;
    if (operation.fate == Fate::kNotDone) {
      Fail("reported as not done, but took effect at entry " + ToString(operation.effect_entry) +
           ": " + ToString(operation));
    }
    if (operation.fate == Fate::kOk && operation.version != operation.effect_entry) {
      Fail("took effect at entry " + ToString(operation.effect_entry) +
           ", but was answered otherwise: " + ToString(operation));
    }
  }
};
STORE_ORACLE(ExactlyOnce, "exactly once",
             "A request takes effect in at most one entry, however often it is sent. The answer "
             "names that entry, and a request that was reported as not done never takes effect.");

}  // namespace
}  // namespace paxosstore::sim
