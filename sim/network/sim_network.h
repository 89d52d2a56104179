// The network between all nodes, and the endpoint of one shard.
//
// A link is an ordered pair of nodes. Its model may lose, duplicate, delay and reorder each frame.
// Frames are immutable and shared, so a duplicate is a second pointer. Delivery is an event of the
// receiving actor: it waits while the actor is paused. A frame may arrive after its receiver has
// restarted. Connections die with a process, but a network may deliver late, and a protocol must
// cope with this.
#ifndef PAXOSSTORE_SIM_NETWORK_SIM_NETWORK_H_
#define PAXOSSTORE_SIM_NETWORK_SIM_NETWORK_H_

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/network.h"
#include "sim/kernel/decisions.h"
#include "sim/kernel/event_queue.h"
#include "sim/network/network_observer.h"

namespace paxosstore::sim {

// The behaviour of one direction between two nodes.
struct LinkOptions {
  LatencyModel latency{Microseconds(100), Microseconds(100), {}, {}};
  Ratio loss;
  Ratio duplicate;  // a second copy, with a latency of its own
  Ratio reorder;    // delayed by up to reorder_delay_max more
  Duration reorder_delay_max = Milliseconds(5);
};

// Counts the frames from one node to another. sent + duplicated = delivered + lost + blocked +
// undeliverable + corrupted + reset + overflowed + in transit.
struct LinkCounters {
  uint64_t sent = 0;
  uint64_t delivered = 0;
  uint64_t lost = 0;
  uint64_t duplicated = 0;
  uint64_t reordered = 0;
  uint64_t blocked = 0;        // sent or arrived while the link was blocked
  uint64_t undeliverable = 0;  // no receiver: node down, or no handler
  uint64_t corrupted = 0;      // arrived with a bit flipped
  uint64_t reset = 0;          // in transit during a connection reset, or sent before the reconnect
  uint64_t overflowed = 0;     // dropped because the queue of a bandwidth-limited link was full
  uint64_t queued = 0;         // sent frames that had to wait on a link with limited bandwidth
  uint64_t between_regions = 0;  // sent frames whose receiver is in another region
};

class SimNetwork;

class NetworkModel {
 public:
  // Called for each frame at Send, before its fate is drawn.
  using SendHook = absl::AnyInvocable<void(NodeId from, ShardId shard, NodeId to, const Frame&)>;
  // Called for each frame before the receiver's handler gets it.
  using DeliverHook = absl::AnyInvocable<void(NodeId from, ShardId shard, NodeId to, const Frame&)>;

  // `queue` and `decisions` must outlive the model.
  NetworkModel(EventQueue* queue, Decisions* decisions);
  ~NetworkModel();
  NetworkModel(const NetworkModel&) = delete;
  NetworkModel& operator=(const NetworkModel&) = delete;

  // Creates the network endpoint for the current life of `actor`. There may be one for each (node,
  // shard) at a time. Destroying it makes the shard unreachable. The model must outlive it.
  std::unique_ptr<SimNetwork> Attach(NodeId node, ShardId shard, ActorId actor);

  // Sets the options of all links, overriding earlier calls of SetLink.
  void SetAllLinks(const LinkOptions& options);
  void SetLink(NodeId from, NodeId to, const LinkOptions& options);
  const LinkOptions& link(NodeId from, NodeId to);
  // While a link is blocked, nothing arrives. As with TCP, frames sent in the meantime are either
  // lost or, by chance, delivered late if the link is unblocked within kHeldMax. The reverse
  // direction may soon stall too, because its acknowledgements do not arrive.
  void SetBlocked(NodeId from, NodeId to, bool blocked);
  bool blocked(NodeId from, NodeId to);
  void UnblockAll();
  // Loses all frames in transit from `from` to `to`, and those that are sent until the nodes are
  // connected again.
  void ResetConnection(NodeId from, NodeId to);
  // Returns the time from which all links of the node carry messages again, unless they are
  // blocked.
  Instant ConnectedFrom(NodeId node);
  // Called when the node's process is paused. Frames that it has just sent may still be in the
  // process; they then wait until it resumes.
  void BeginSilence(NodeId node);
  // Called when the node resumes after more than kHeldMax. By then the other nodes have closed
  // their connections to it.
  void EndSilence(NodeId node);
  // This ratio of frames arrives with a flipped bit. As in production, the receiver's checksum
  // rejects them and the connection is reset. (tests/net tests that it does reject them.)
  void SetCorruption(Ratio ratio) { corruption_ = ratio; }
  // Places the nodes in different regions: permanently adds `far` to the latency from `from` to
  // `to`.
  void SetDistance(NodeId from, NodeId to, Duration far) { LinkOf(from, to).distance = far; }
  // Adds `extra` to the latency from `from` to `to`.
  void SetExtraLatency(NodeId from, NodeId to, Duration extra);
  // Frames from `from` to `to` are sent one after another, and each takes time according to its
  // size. Frames that would wait longer than kBacklogMax are lost. A rate of 0 means no limit.
  void SetBandwidth(NodeId from, NodeId to, uint64_t bytes_per_second);
  // Models a slow processor: the node reads incoming frames one after another at this rate. Unlike
  // a slow link, this is not visible to the sender (Underway). A rate of 0 means no limit.
  void SetReadRate(NodeId node, uint64_t bytes_per_second);
  static constexpr Duration kBacklogMax = Seconds(3);
  // While the queueing delay of a link exceeds this, packets may be dropped and retransmitted.
  static constexpr Duration kQueueMax = Milliseconds(200);
  // While the queueing delay of a link exceeds this, its sender may appear to be silent.
  static constexpr Duration kSilenceMin = Seconds(1);
  // After a silence of this length a node closes its connection (net/transport/tcp_network.h) and
  // drops everything that is queued in it.
  static constexpr Duration kHeldMax = Seconds(3);
  // The minimum and maximum delay before a node tries to reconnect.
  static constexpr Duration kRedialMin = Milliseconds(10);
  static constexpr Duration kRedialMax = Seconds(1);
  // The maximum time for which a connection keeps delivering without acknowledgements.
  static constexpr Duration kUnacknowledgedMax = Milliseconds(200);
  // The approximate size of a frame on the wire. Default: 100 bytes.
  using SizeFn = absl::AnyInvocable<uint64_t(const Frame&) const>;
  void set_frame_size(SizeFn size) { frame_size_ = std::move(size); }
  // Ends corruption, extra latency, and the limits on bandwidth and read rate.
  void ClearModifiers();
  // If set, this function is applied to each arriving frame, and the receiver gets the result: the
  // frame encoded and decoded again. It is also called for corrupted frames, which are not
  // delivered.
  using CarryFn = absl::AnyInvocable<Frame(const Frame&, FrameNumber, bool corrupt)>;
  void set_carry(CarryFn carry) { carry_ = std::move(carry); }

  // Returns the number of bytes queued on a link with limited bandwidth, summed over all shards.
  uint64_t Underway(NodeId from, NodeId to);

  const LinkCounters& counters(NodeId from, NodeId to);
  // The sum over all links.
  LinkCounters total() const;
  uint64_t in_flight() const { return in_flight_; }

  void set_on_send(SendHook hook) { on_send_ = std::move(hook); }
  void set_on_deliver(DeliverHook hook) { on_deliver_ = std::move(hook); }
  // `observer` may be null. Otherwise it must stay alive while it is set.
  void set_observer(NetworkObserver* observer) { observer_ = observer; }

 private:
  friend class SimNetwork;
  struct InFlight {
    Frame frame;
    NodeId from;
    NodeId to;
    ShardId shard;
    uint32_t connection;
    bool corrupt;
    FrameNumber number;
    bool unsent = false;  // the frame had not left its sender when the sender was paused
  };
  static constexpr Instant kNever{INT64_MAX};
  struct Link {
    LinkOptions options;
    LinkCounters counters;
    bool blocked = false;
    // The link is stalled from this time on, because it or the reverse link is blocked.
    Instant stands_since = kNever;
    bool holds = false;          // whether frames sent during a stall may arrive later
    std::vector<InFlight> held;  // the frames that would have arrived during the stall
    Moments moments;
    uint32_t connection = 0;    // the number of resets so far
    Instant connected_at = {};  // frames sent before this time are lost
    Instant resumes_at = {};    // frames sent before this time are delayed by TCP's back-off
    Duration distance = {}, extra_latency = {};
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when the link has sent everything, if its bandwidth is limited
  };
  struct SlowReader {
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when the node will have read everything that was sent to it
  };
  // The attachment point of one (node, shard). Ports are never removed.
  struct Port {
    ActorId actor;
    SimNetwork* endpoint = nullptr;
    bool was_used = false;
  };

  void Send(NodeId from, ShardId shard, NodeId to, Frame frame);
  void Launch(Link& link, const Occasion& occasion, NodeId from, ShardId shard, NodeId to,
              Frame frame, FrameNumber number);
  FrameNumber Begin(NodeId from, NodeId to, const Frame& frame, bool duplicate);
  // Records the end of the frame with this number. `counter` is the link's counter for this kind of
  // end.
  void End(uint64_t* counter, FrameNumber number, FrameEnd end, bool travelled);
  // Returns how long the frame takes on a link with limited bandwidth, including queueing, or
  // nullopt if the queue is full.
  std::optional<Duration> Transmit(Link& link, const Frame& frame, RandomStream& delay);
  Duration TimeAtRate(const Frame& frame, uint64_t bytes_per_second) const;
  // Returns the time at which `to` finishes reading a frame that reaches it at `arrival`.
  Instant Read(NodeId to, const Frame& frame, Instant arrival);
  Duration WaitForTheOtherWay(NodeId from, NodeId to, RandomStream& delay);
  void Fly(InFlight flight, ActorId receiver, Duration latency);
  void Arrive(uint32_t flight);
  void SendAfterPause(uint32_t flight);
  bool Stands(const Link& link) const { return queue_->now() >= link.stands_since; }
  void Release(Link& link, NodeId from, NodeId to);
  void Reconnect(NodeId node);
  // Starts a reconnect. Frames that are sent before it completes are lost.
  void Dial(NodeId from, NodeId to);
  // Returns the random stream for a choice about the whole link rather than about one frame.
  RandomStream ChooseForLink(Purpose purpose, Link& link, NodeId from, NodeId to);
  void Detach(NodeId node, ShardId shard);
  // Grows the matrix if necessary. The reference is valid until the next call with a larger node.
  Link& LinkOf(NodeId from, NodeId to);
  Port* FindPort(NodeId node, ShardId shard);

  EventQueue* const queue_;
  Decisions* const decisions_;
  LinkOptions default_link_;
  Ratio corruption_;
  SizeFn frame_size_;
  CarryFn carry_;
  uint32_t nodes_ = 0;                    // rows and columns of the matrix
  std::vector<Link> links_;               // [from * nodes_ + to]
  std::vector<std::vector<Port>> ports_;  // [node][shard]
  std::map<NodeId, SlowReader> slow_readers_;
  std::vector<InFlight> flights_;
  std::vector<uint32_t> free_flights_;
  uint64_t in_flight_ = 0;
  FrameNumber frames_;  // the number of the last frame sent
  SendHook on_send_;
  DeliverHook on_deliver_;
  NetworkObserver* observer_ = nullptr;
};

// The network endpoint of one shard, created by NetworkModel::Attach. It sends nothing after its
// actor's life has ended.
class SimNetwork : public Network {
 public:
  ~SimNetwork() override;
  SimNetwork(const SimNetwork&) = delete;
  SimNetwork& operator=(const SimNetwork&) = delete;

  void Send(NodeId to, Frame frame) override;
  // Returns 0 unless the link has limited bandwidth; other links send everything at once.
  uint64_t Underway(NodeId to) const override;
  void SetHandler(Handler handler) override;
  // The handler is notified of connection resets. It is not notified when a peer dies, since the
  // peer's machine may have lost power.
  void SetBreakHandler(BreakHandler handler) override { on_break_ = std::move(handler); }

 private:
  friend class NetworkModel;
  SimNetwork(NetworkModel* model, NodeId node, ShardId shard, ActorId actor);
  bool stale() const { return model_->queue_->life(actor_) != life_; }

  NetworkModel* const model_;
  const NodeId node_;
  const ShardId shard_;
  const ActorId actor_;
  const Life life_;
  Handler handler_;
  BreakHandler on_break_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_NETWORK_SIM_NETWORK_H_
