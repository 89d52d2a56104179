// The code that runs inside a guest, which is a separate process that runs simulated nodes with
// another build. A GuestNode runs one replica of a shard across its restarts, as the simulator
// directs. A Guest serves several GuestNodes.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_NODE_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_NODE_H_

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/wire/frame.h"
#include "sim/store/shards/guest/rare_points.h"
#include "sim/store/shards/guest/remote_runtime.h"
#include "sim/store/shards/guest/simulator_link.h"
#include "sim/store/shards/native_replica.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {

class GuestNode final : private ReplicaEvents, private BuggifySource {
 public:
  using OthersFn = absl::AnyInvocable<void(const guest::Turn&)>;
  GuestNode(Pipe* pipe, OthersFn others);
  ~GuestNode();

  // Executes one request of the simulator (a turn) and sends the response.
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
  // The buggify points that are enabled in this run. The guest asks the simulator each time whether
  // one of them fires.
  std::vector<RarePoint> rare_choices_;
  std::unique_ptr<Life> life_;
};

// Options with which tests make a guest behave like another build.
struct GuestRole {
  // The queries about a replica's state that the guest declares unsupported to the oracles.
  std::vector<guest::Look::At> cannot_tell = {};
  uint32_t reads_upto = storage::kDataFormat;
  uint16_t speaks_upto = kProtocolVersion;
};

class Guest {
 public:
  // Creates the server loop of a guest process. `build` is a human-readable description of this
  // build. `in` and `out` are the file descriptors that connect to the simulator.
  Guest(std::string build, int in, int out, GuestRole role = {})
      : build_(std::move(build)), pipe_(in, out), role_(std::move(role)) {}

  // Executes the simulator's requests (turns) until the simulator disconnects.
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

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_NODE_H_
