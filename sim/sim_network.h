// The network between all nodes, and its end at one shard.
//
// A link is an ordered pair of nodes. Its model may lose, duplicate, delay and reorder each frame.
// Frames are immutable and shared, so a duplicate is a second pointer. Delivery is an event of the
// receiving actor: it waits while the actor is paused. A frame may arrive after its receiver has
// restarted. Connections die with a process, but a network may deliver late, and a protocol must
// cope with this.
#ifndef PAXOSSTORE_SIM_SIM_NETWORK_H_
#define PAXOSSTORE_SIM_SIM_NETWORK_H_

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/network.h"
#include "sim/decisions.h"
#include "sim/event_queue.h"
#include "sim/network_observer.h"

namespace paxosstore::sim {

// The behaviour of one direction between two nodes.
struct LinkOptions {
  LatencyModel latency{Microseconds(100), Microseconds(100), {}, {}};
  Ratio loss;
  Ratio duplicate;  // a second copy, with a latency of its own
  Ratio reorder;    // delayed by up to reorder_delay_max more
  Duration reorder_delay_max = Milliseconds(5);
};

// The frames from one node to another. sent + duplicated = delivered + lost + blocked +
// undeliverable + corrupted + reset + overflowed + in transit.
struct LinkCounters {
  uint64_t sent = 0;
  uint64_t delivered = 0;
  uint64_t lost = 0;
  uint64_t duplicated = 0;
  uint64_t reordered = 0;
  uint64_t blocked = 0;        // sent or arrived while the link was blocked
  uint64_t undeliverable = 0;  // no receiver: node down, no handler, or a frame to an earlier life
  uint64_t corrupted = 0;      // arrived with a bit flipped
  uint64_t reset = 0;       // in transit when the connection was reset, or sent before the next one
  uint64_t overflowed = 0;  // more than a link with limited bandwidth may queue
  uint64_t queued = 0;      // sent frames that had to wait on a link with limited bandwidth
  uint64_t between_regions = 0;  // of those that were sent
};

class SimNetwork;

class NetworkModel {
 public:
  // Called for each frame at Send, before its fate is drawn.
  using SendHook = absl::AnyInvocable<void(NodeId from, ShardId shard, NodeId to, const Frame&)>;
  // Called for each frame before the receiver's handler gets it.
  using DeliverHook = absl::AnyInvocable<void(NodeId from, ShardId shard, NodeId to, const Frame&)>;

  // Both must outlive the model.
  NetworkModel(EventQueue* queue, Decisions* decisions);
  ~NetworkModel();
  NetworkModel(const NetworkModel&) = delete;
  NetworkModel& operator=(const NetworkModel&) = delete;

  // The network end for the current life of `actor`. There may be one for each (node, shard) at a
  // time. Destroying it makes the shard unreachable. The model must outlive it.
  std::unique_ptr<SimNetwork> Attach(NodeId node, ShardId shard, ActorId actor);

  // Applies to all links, also to those with earlier settings.
  void SetAllLinks(const LinkOptions& options);
  void SetLink(NodeId from, NodeId to, const LinkOptions& options);
  const LinkOptions& link(NodeId from, NodeId to);
  // While a link is blocked, nothing arrives. As with TCP, what is sent meanwhile is lost, or comes
  // late: by chance, when the link is unblocked within kHeldMax. What goes the other way may soon
  // stand still too, since nobody acknowledges it.
  void SetBlocked(NodeId from, NodeId to, bool blocked);
  bool blocked(NodeId from, NodeId to);
  void UnblockAll();
  // Loses all frames in transit from `from` to `to`, and those that are sent until the nodes are
  // connected again.
  void ResetConnection(NodeId from, NodeId to);
  // From when on all links of the node carry messages again, as far as they are not blocked.
  Instant ConnectedFrom(NodeId node);
  // The node's process stands still from now on. What it has just sent may not have left it yet,
  // and then waits until it goes on.
  void BeginSilence(NodeId node);
  // The node was silent for longer than kHeldMax, so the others have given up their connections.
  void EndSilence(NodeId node);
  // This ratio of frames arrives with a flipped bit. As in production, the receiver's checksum
  // rejects them and the connection is reset. (tests/net tests that it does reject them.)
  void SetCorruption(Ratio ratio) { corruption_ = ratio; }
  // The nodes lie in different regions: for ever, everything from `from` to `to` takes so much
  // longer.
  void SetDistance(NodeId from, NodeId to, Duration far) { LinkOf(from, to).distance = far; }
  // Everything from `from` to `to` takes `extra` longer.
  void SetExtraLatency(NodeId from, NodeId to, Duration extra);
  // Frames from `from` to `to` are sent one after another, and each takes time according to its
  // size. Frames that would wait longer than kBacklogMax are lost. 0: no limit.
  void SetBandwidth(NodeId from, NodeId to, uint64_t bytes_per_second);
  // The node reads what reaches it one frame after another, at this rate: its processor is slow.
  // Unlike a slow link, this does not show at the sender (Underway). 0: no limit.
  void SetReadRate(NodeId node, uint64_t bytes_per_second);
  static constexpr Duration kBacklogMax = Seconds(3);
  // While more than this waits before a link, packets may be dropped and sent again.
  static constexpr Duration kQueueMax = Milliseconds(200);
  // While more than this waits, a node may seem to be silent.
  static constexpr Duration kSilenceMin = Seconds(1);
  // After such a silence a node gives up its connection (net/transport/tcp_network.h), and
  // everything that waits in it.
  static constexpr Duration kHeldMax = Seconds(3);
  // How soon a node connects again, and how long it waits at most between two attempts.
  static constexpr Duration kRedialMin = Milliseconds(10);
  static constexpr Duration kRedialMax = Seconds(1);
  // What may still arrive before a lack of acknowledgements stops a connection.
  static constexpr Duration kUnacknowledgedMax = Milliseconds(200);
  // The approximate size of a frame on the wire. Default: 100 bytes.
  using SizeFn = absl::AnyInvocable<uint64_t(const Frame&) const>;
  void set_frame_size(SizeFn size) { frame_size_ = std::move(size); }
  // Ends corruption, extra latency, and the limits of bandwidth and reading.
  void ClearModifiers();
  // If set, the receiver gets what this makes of each frame that arrives: whatever decoding its
  // bytes gives. It is called for corrupted frames too, which nobody gets.
  using CarryFn = absl::AnyInvocable<Frame(const Frame&, FrameNumber, bool corrupt)>;
  void set_carry(CarryFn carry) { carry_ = std::move(carry); }
  // Whether a frame to an earlier life of a shard still arrives. Default: true.
  void SetDeliverAcrossRestarts(bool deliver) { across_restarts_ = deliver; }

  // The bytes that wait for a link with limited bandwidth, for all shards.
  uint64_t Underway(NodeId from, NodeId to);

  const LinkCounters& counters(NodeId from, NodeId to);
  // The sum over all links.
  LinkCounters total() const;
  uint64_t in_flight() const { return in_flight_; }

  void set_on_send(SendHook hook) { on_send_ = std::move(hook); }
  void set_on_deliver(DeliverHook hook) { on_deliver_ = std::move(hook); }
  // Null, or it must outlive its use here.
  void set_observer(NetworkObserver* observer) { observer_ = observer; }

 private:
  friend class SimNetwork;
  struct InFlight {
    Frame frame;
    NodeId from;
    NodeId to;
    ShardId shard;
    Life life;  // the receiver's life when this was sent
    uint32_t connection;
    bool corrupt;
    FrameNumber number;
    bool unsent = false;  // it was still in the process of the sender when that was paused
  };
  static constexpr Instant kNever{INT64_MAX};
  struct Link {
    LinkOptions options;
    LinkCounters counters;
    bool blocked = false;
    // From then on nothing arrives: the link is blocked, or the one back is.
    Instant stands_since = kNever;
    bool holds = false;          // what is sent while it stands still may arrive later
    std::vector<InFlight> held;  // what would have arrived
    Moments moments;
    uint32_t connection = 0;    // the number of resets so far
    Instant connected_at = {};  // what is sent earlier is lost
    Instant resumes_at = {};  // what is sent earlier arrives later: TCP tries again ever less often
    Duration distance = {}, extra_latency = {};
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when the link has sent everything, if its bandwidth is limited
  };
  struct SlowReader {
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when it has read all that was sent to it
  };
  // One (node, shard). Never removed.
  struct Port {
    ActorId actor;
    SimNetwork* endpoint = nullptr;
    bool was_used = false;
  };

  void Send(NodeId from, ShardId shard, NodeId to, Frame frame);
  void Launch(Link& link, const Occasion& occasion, NodeId from, ShardId shard, NodeId to,
              Frame frame, FrameNumber number);
  FrameNumber Begin(NodeId from, NodeId to, const Frame& frame, bool duplicate);
  // The frame with this number ends. `counter` is the link's counter for this kind of end.
  void End(uint64_t* counter, FrameNumber number, FrameEnd end, bool travelled);
  // How long the frame waits for a link with limited bandwidth; nothing if this is too long.
  std::optional<Duration> Transmit(Link& link, const Frame& frame, RandomStream& delay);
  Duration TimeAtRate(const Frame& frame, uint64_t bytes_per_second) const;
  // When `to` has read a frame that reaches it at `arrival`.
  Instant Read(NodeId to, const Frame& frame, Instant arrival);
  Duration WaitForTheOtherWay(NodeId from, NodeId to, RandomStream& delay);
  void Fly(InFlight flight, ActorId receiver, Duration latency);
  void Arrive(uint32_t flight);
  void SendAfterPause(uint32_t flight);
  bool Stands(const Link& link) const { return queue_->now() >= link.stands_since; }
  void Release(Link& link, NodeId from, NodeId to);
  void Reconnect(NodeId node);
  // Loses what is sent until the nodes are connected again.
  void Dial(NodeId from, NodeId to);
  // A choice about the link as a whole.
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
  bool across_restarts_ = true;
  uint32_t nodes_ = 0;                    // rows and columns of the matrix
  std::vector<Link> links_;               // [from * nodes_ + to]
  std::vector<std::vector<Port>> ports_;  // [node][shard]
  std::map<NodeId, SlowReader> slow_readers_;
  std::vector<InFlight> flights_;
  std::vector<uint32_t> free_flights_;
  uint64_t in_flight_ = 0;
  FrameNumber frames_;  // the last one sent
  SendHook on_send_;
  DeliverHook on_deliver_;
  NetworkObserver* observer_ = nullptr;
};

// Made by NetworkModel::Attach. It sends nothing after its actor's life has ended.
class SimNetwork : public Network {
 public:
  ~SimNetwork() override;
  SimNetwork(const SimNetwork&) = delete;
  SimNetwork& operator=(const SimNetwork&) = delete;

  void Send(NodeId to, Frame frame) override;
  // Only for links with limited bandwidth; other links send everything at once.
  uint64_t Underway(NodeId to) const override;
  void SetHandler(Handler handler) override;
  // Hears of resets. Of a node that has died it does not: its machine may have lost power.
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

#endif  // PAXOSSTORE_SIM_SIM_NETWORK_H_
