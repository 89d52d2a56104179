#include <paxsim/host.h>
#include <paxsim/simulation.h>

#include <utility>

#include "core/base/check.h"

namespace paxsim {

Host::Host(Simulation* simulation, NodeId node, std::string name)
    : simulation_(simulation),
      node_(node),
      shard_(simulation->Attach(node, this)),
      clock_(&simulation->clock(node)),
      actor_(simulation->queue().AddActor(std::move(name))),
      disk_(&simulation->queue(), actor_, &simulation->decisions(), simulation->normal_disk()),
      random_(&simulation->decisions(), &simulation->queue(), actor_) {
  const auto reach = [this](Milestone milestone) {
    return [this, milestone](auto...) { simulation_->Reach(node_, milestone); };
  };
  disk_.set_hash(&simulation->hash());
  disk_.set_io_errors(&simulation->io_errors(node));
  disk_.set_on_durable(reach(milestones::kSyncs));
  disk_.set_on_sync_asked(reach(milestones::kAsksForSync));
  disk_.set_on_directory_sync_asked(reach(milestones::kChangesFiles));
  disk_.set_on_read(reach(milestones::kReads));
  simulation->actor_machines_.resize(actor_.value());
  simulation->actor_machines_.push_back(node);
  if (simulation->observed()) simulation->ObserveDisk(this);
}

Host::~Host() = default;

void Host::Start() {
  CHECK(!running());
  ++starts_;
  runtime_.reset(new Runtime{{&simulation_->queue(), actor_, clock_},
                             disk_.Mount(),
                             simulation_->network().Attach(node_, shard_, actor_)});
  running_ = true;
  StartProcess();
}

void Host::EndProcess() {
  simulation_->queue().Kill(actor_);
  running_ = false;
  const ScopedDecisionSink muted(nullptr);  // A real process would not run its destructors.
  StopProcess();
  runtime_.reset();
}

void Host::Crash() {
  EndProcess();
  disk_.Crash();
}

void Host::KillProcess() {
  EndProcess();
  disk_.ProcessKilled();
}

bool Host::paused() const { return simulation_->queue().paused(actor_); }

void Host::Pause() {
  if (paused() || !running()) return;
  paused_at_ = simulation_->now();
  simulation_->queue().Pause(actor_);
}

void Host::Resume() {
  if (!paused()) return;
  simulation_->queue().Resume(actor_);
  const Duration length = simulation_->now() - paused_at_;
  if (length > NetworkModel::kHeldMax) simulation_->network().EndSilence(node_);
  OnResumed(length);
}

bool Host::Rot(const std::vector<DiskPlace>& places, uint32_t bits, uint64_t ordinal) {
  if (places.empty()) return false;
  RandomStream random = simulation_->decisions().At(
      purposes::kRot, {actor_.value(), simulation_->now().ns, ordinal}, actor_);
  const DiskPlace& place = places[random.Below(places.size())];
  for (uint32_t i = 0; i < bits; ++i) {
    const uint64_t offset = place.offset + random.Below(place.length);
    CHECK(disk_.FlipBit(place.file, offset, static_cast<uint32_t>(random.Below(8))).ok());
  }
  return true;
}

void Host::RotDisk(uint32_t bits) {
  std::vector<DiskPlace> files;
  for (const std::string& name : disk_.DurableNames()) {
    if (const uint64_t end = disk_.DurableDataEnd(name); end > 0) files.push_back({name, 0, end});
  }
  Rot(files, bits, 0);
}

void Host::LoseFile(uint32_t which, bool old) {
  const std::vector<std::string> files = disk_.DurableNames();
  if (!files.empty()) disk_.LoseFile(files[which % files.size()], old);
}

}  // namespace paxsim
