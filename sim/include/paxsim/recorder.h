// Records in a Trace what the machines of a Simulation do: messages, blocked links, syncs, starts
// and stops, faults, decisions, remarks, and the cause of each event. A recorded run has the same
// trace hash as one that is not recorded. Things that began before the recorder was created are not
// in the trace.
#ifndef PAXSIM_RECORDER_H_
#define PAXSIM_RECORDER_H_

#include <paxsim/fault.h>
#include <paxsim/simulation.h>
#include <paxsim/trace.h>

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace paxsim {

class Recorder : private NetworkObserver,
                 private SyncObserver,
                 private NodeObserver,
                 private FaultObserver {
 public:
  // Starts recording `simulation` into `trace`. Both must outlive the recorder. The recorder
  // installs observers in the simulation, and removes them when it is destroyed. REQUIRES: all
  // nodes have their hosts.
  Recorder(Simulation* simulation, Trace* trace);
  ~Recorder() override;
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;

  // Returns the observer to pass to Injector::set_observer.
  FaultObserver* faults() { return this; }
  // Returns the index of `object` in Trace::objects, adding the object if it is new.
  ObjectIndex Number(std::string_view object);
  // Completes the trace with the end of the run, the machines and their pending timers.
  void RecordEnd();

 protected:
  // Fills in the text of `*message`, and whatever else only the program knows about `frame`.
  virtual void Describe(const Frame& frame, TracedMessage* message) = 0;
  // Returns the messages that `frame` carries. The trace shows each of them with the frame's fate.
  virtual std::vector<Frame> PartsOf(const Frame& frame) { return {frame}; }
  // Called when a process of `node` that was running has ended.
  virtual void OnProcessEnded(NodeId) {}

 private:
  void OnFrame(FrameNumber number, NodeId from, NodeId to, const Frame& frame,
               bool duplicate) override;
  void OnFrameEnd(FrameNumber number, FrameEnd end, bool travelled) override;
  void OnBlocked(NodeId from, NodeId to, bool blocked) override;
  void OnSyncAsked(ActorId disk, SyncNumber number) override;
  void OnSyncEnded(ActorId disk, SyncNumber number, SyncEnd end) override;
  void OnNode(NodeId node, NodeChange change, std::string_view why) override;
  void OnRemark(NodeId machine, Topic topic, std::string text) override;
  void OnDecision(NodeId machine, std::string_view object, std::string text,
                  std::string source) override;
  void OnFault(const Fault& fault) override;
  void OnHeal() override;

  // Makes `recorder`, which may be null, the observer of the network, the disks and the nodes.
  void Install(Recorder* recorder);
  void AddState(NodeId node, TracedNode::State state, std::string why);
  bool AreNodes(NodeId one, NodeId other) const {
    return one.value() <= trace_->nodes && other.value() <= trace_->nodes;
  }

  Simulation* const simulation_;
  Trace* const trace_;
  // The frames and syncs that have not ended, with their indexes in the trace.
  std::multimap<FrameNumber, size_t> open_frames_;
  std::map<std::pair<ActorId, SyncNumber>, size_t> open_syncs_;
  std::map<ActorId, NodeId> owners_;            // the node of each disk
  std::map<NodeId, TracedNode::State> states_;  // the last recorded state of each node
  std::map<std::string, ObjectIndex> objects_;
};

}  // namespace paxsim

#endif  // PAXSIM_RECORDER_H_
