// Oracle "an engine keeps what it has told". The other replicas would restore lost elements, so no
// client would notice the loss. Unlike the shadow of an engine, this oracle also checks guests.
#include <algorithm>
#include <map>

#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class EngineKeeps final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  // A report about a batch that precedes a drop promises nothing, because the drop becomes durable
  // after it.
  void OnEngineDurable(ObservedReplica& self, std::string_view object, EntryId entry) override {
    EngineReport& report = told_[self][std::string(object)];
    if (entry > report.dropped) report.durable = entry;
  }

  void OnElementsDropped(ObservedReplica& self, std::string_view object) override {
    EngineReport& report = told_[self][std::string(object)];
    report = {EntryId(), std::max(report.dropped, self.process().Applied(std::string(object)))};
  }

  void OnDeleted(ObservedReplica& self) override { told_[self].clear(); }

  // An engine may drop the elements of an object that a later entry has created anew.
  void OnLoaded(ObservedReplica& self, const ObjectTrack& object) override {
    const auto told = told_[self].find(object.name);
    if (told == told_[self].end()) return;
    told->second.dropped = EntryId();
    const EntryId durable = told->second.durable;
    const EntryId applied = self.process().Applied(object.name);
    if (tally().ExemptIf(!self.DiskIsSound(), "the disk has lost data or returned errors")) return;
    tally().Judged();
    if (applied >= durable || self.process().MayBeMadeAnew(object.name, durable)) return;
    Fail(self, "has " + object.name + " as of entry " + ToString(applied) +
                   ", and had it durably as of " + ToString(durable));
  }

 private:
  // What the storage engine has reported about the durability of one object.
  struct EngineReport {
    EntryId durable;  // The entry that the engine last reported as durable.
    // The highest entry at which the current process has dropped the object's data from the engine.
    EntryId dropped;
  };
  PerReplica<std::map<std::string, EngineReport>> told_;
};
STORE_ORACLE(EngineKeeps, "an engine keeps what it has told",
             "Data that a storage engine has reported as durable survives a power cut, even though "
             "the other replicas could restore it.");

}  // namespace
}  // namespace paxosstore::sim
