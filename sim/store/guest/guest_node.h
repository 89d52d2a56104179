// The guest's side of the simulation. It runs the successive processes of a shard as the simulator
// directs, and can do so for several shards at once.
#ifndef PAXOSSTORE_SIM_STORE_GUEST_GUEST_NODE_H_
#define PAXOSSTORE_SIM_STORE_GUEST_GUEST_NODE_H_

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/wire/frame.h"
#include "sim/store/guest/remote_runtime.h"
#include "sim/store/guest/simulator_link.h"
#include "sim/store/replica/native_replica.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {

class GuestNode final : private ReplicaEvents, private BuggifySource {
 public:
  using OthersFn = absl::AnyInvocable<void(const guest::Turn&)>;
  GuestNode(Pipe* pipe, OthersFn others);
  ~GuestNode();

  void Take(const guest::Turn& turn) { link_.Take(turn); }

 private:
  struct Life;

  void OnTurn(const guest::Turn& turn, guest::Done* done);
  void Begin(const guest::Begin& begin);
  void End();
  void Submit(const guest::Submit& submit);
  void TakeStep(const guest::Step& step, guest::Done* done);
  void Look(const guest::Look& look, guest::Done* done) const;

  void OnState(std::string_view object, EntryId entry, const AcceptorState& state) override;
  void OnChosen(std::string_view object, EntryId entry, const Value& value) override;
  void OnRecovering(std::string_view object, EntryId chosen) override;
  void OnAnnounced() override;
  void OnElementsDiffer(std::string_view object, EntryId entry) override;
  void OnElementsDropped(std::string_view object) override;
  absl::Status OnOpened() override;
  void OnServing() override;
  void OnStopped(const absl::Status& why, bool refused) override;
  void OnEngineTold(std::string_view object, EntryId entry) override;
  void OnMembers(const Configuration& configuration) override;
  void OnClosed() override;
  bool Fires(BuggifyPoint point) override;

  SimulatorLink link_;
  BuggifyCounts rare_choices_{};  // if not 0, the simulator decides whether that point fires
  std::unique_ptr<Life> life_;
};

// Options with which tests make a guest behave like another build.
struct GuestRole {
  std::vector<guest::Look::At> cannot_tell = {};  // questions that the guest refuses to answer
  uint32_t reads_upto = storage::kDataFormat;
  uint16_t speaks_upto = kProtocolVersion;
};

class Guest {
 public:
  // `build` is a human-readable description of this build. `in` and `out` are the file descriptors
  // that connect to the simulator.
  Guest(std::string build, int in, int out, GuestRole role = {})
      : build_(std::move(build)), pipe_(in, out), role_(std::move(role)) {}

  // Serves turns until the simulator disconnects.
  void Serve();

 private:
  void Take(const guest::Turn& turn);
  void Greet(const guest::Hello& simulator);

  const std::string build_;
  Pipe pipe_;
  const GuestRole role_;
  std::map<uint32_t, std::unique_ptr<GuestNode>> players_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_GUEST_GUEST_NODE_H_
