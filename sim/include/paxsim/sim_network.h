// The network between all nodes, and the endpoint of one shard.
//
// A link is an ordered pair of nodes. Its model may lose, duplicate, delay and reorder each frame.
// Frames are immutable and shared, so a duplicate is a second pointer. Delivery is an event of the
// receiving actor: it waits while the actor is paused. A frame may arrive after its receiver has
// restarted. Connections die with a process, but a network may deliver late, and a protocol must
// cope with this.
#ifndef PAXSIM_SIM_NETWORK_H_
#define PAXSIM_SIM_NETWORK_H_

#include <paxsim/decisions.h>
#include <paxsim/event_queue.h>
#include <paxsim/observers.h>
#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/network.h>
#include <paxsim/runtime/time.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// The random choices about a frame. Occasion::stream identifies the frame's link.
namespace purposes {
inline constexpr Purpose kLoss("loss", 0);
inline constexpr Purpose kDuplicate("duplicate", 1);
inline constexpr Purpose kDelay("delay", 2);
inline constexpr Purpose kReorder("reorder", 3);
inline constexpr Purpose kCorrupt("corrupt", 4);
}  // namespace purposes

// Returns true if `stream` is the Occasion::stream of frames from `from` to `to`, of any shard.
bool IsStreamOfLink(uint32_t stream, NodeId from, NodeId to);

// The latency and the fault probabilities of a link, which is one direction between two nodes.
struct LinkOptions {
  LatencyModel latency{Microseconds(100), Microseconds(100), {}, {}};
  Ratio loss;
  // The probability that a frame is duplicated. The copy has a latency of its own.
  Ratio duplicate;
  // The probability that a frame is delayed by up to `reorder_delay_max` more, so that later frames
  // may overtake it.
  Ratio reorder;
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
  uint64_t blocked = 0;          // frames dropped because the link was blocked
  uint64_t undeliverable = 0;    // frames dropped because the receiver was down or had no handler
  uint64_t corrupted = 0;        // frames dropped because they arrived with a flipped bit
  uint64_t reset = 0;            // frames lost in a connection reset, or sent before the reconnect
  uint64_t overflowed = 0;       // frames dropped because a bandwidth-limited link's queue was full
  uint64_t queued = 0;           // sent frames that had to wait on a link with limited bandwidth
  uint64_t between_regions = 0;  // sent frames whose receiver is in another region
  uint64_t bytes = 0;            // the approximate size of the sent frames
};

class SimNetwork;

class NetworkModel {
 public:
  // A callback for each frame that is sent. It runs before the network decides whether to lose or
  // delay the frame.
  using SendHook =
      absl::AnyInvocable<void(NodeId from, ShardNumber shard, NodeId to, const Frame&)>;
  // Called for each frame before the receiver's handler gets it.
  using DeliverHook =
      absl::AnyInvocable<void(NodeId from, ShardNumber shard, NodeId to, const Frame&)>;

  // Creates a network whose deliveries are events of `queue` and whose random choices come from
  // `decisions`. Both must outlive the model.
  NetworkModel(EventQueue* queue, Decisions* decisions);
  ~NetworkModel();
  NetworkModel(const NetworkModel&) = delete;
  NetworkModel& operator=(const NetworkModel&) = delete;

  // Creates the network endpoint of (`node`, `shard`), which works until `actor` is killed. Only
  // one endpoint per node and shard may exist at a time. Destroying the endpoint makes the shard
  // unreachable. The model must outlive the endpoint.
  std::unique_ptr<SimNetwork> Attach(NodeId node, ShardNumber shard, ActorId actor);

  // The shard id that is reserved for the segments of byte streams (sim/lib/streams).
  static constexpr ShardNumber kStreamShard{0xFE};

  // Makes all links behave like TCP connections: the frames of one link and shard may still be
  // lost, but they are never duplicated and never overtake each other. A frame that arrives early
  // waits for those before it. REQUIRES: no frame is in transit.
  void set_ordered(bool ordered);
  // Sets the options of all links, overriding earlier calls of SetLink.
  void SetAllLinks(const LinkOptions& options);
  void SetLink(NodeId from, NodeId to, const LinkOptions& options);
  const LinkOptions& link(NodeId from, NodeId to);
  // Blocks or unblocks the link from `from` to `to`. While it is blocked, nothing arrives. As with
  // TCP, frames sent in the meantime are either lost or, by chance, delivered late if the link is
  // unblocked within kHeldMax. The reverse direction may soon stall too, because its
  // acknowledgements do not arrive.
  void SetBlocked(NodeId from, NodeId to, bool blocked);
  bool blocked(NodeId from, NodeId to);
  void UnblockAll();
  // Loses all frames in transit from `from` to `to`, and those that are sent until the nodes are
  // connected again.
  void ResetConnection(NodeId from, NodeId to);
  // Returns the time from which all links of the node carry messages again, unless they are
  // blocked.
  Instant ConnectedFrom(NodeId node);
  // Notifies the network that the node's process is being paused. By chance, frames that the node
  // has in transit count as not yet sent and wait until it resumes.
  void BeginSilence(NodeId node);
  // Resets the node's connections, as its peers would have closed them. Call this when the node
  // resumes from a pause longer than kHeldMax. Byte streams only lose their segments in transit.
  void EndSilence(NodeId node);
  // Sets the fraction of frames that arrive with a flipped bit. As in production, the receiver's
  // checksum rejects them and the connection is reset. (tests/net tests that it does reject them.)
  void SetCorruption(Ratio ratio) { corruption_ = ratio; }
  // Places the nodes in different regions: permanently adds `far` to the latency from `from` to
  // `to`.
  void SetDistance(NodeId from, NodeId to, Duration far) { LinkOf(from, to).distance = far; }
  // Adds `extra` to the latency from `from` to `to`.
  void SetExtraLatency(NodeId from, NodeId to, Duration extra);
  // Limits the bandwidth of the link from `from` to `to`; 0 means no limit. Frames then queue and
  // are sent one after another. Frames that would wait longer than kBacklogMax are lost.
  void SetBandwidth(NodeId from, NodeId to, uint64_t bytes_per_second);
  // Models a slow processor: the node reads incoming frames one after another at this rate. Unlike
  // a slow link, this is not visible to the sender (Underway). A rate of 0 means no limit.
  void SetReadRate(NodeId node, uint64_t bytes_per_second);
  static constexpr Duration kBacklogMax = Seconds(3);
  // While the queueing delay of a link exceeds this, packets may be dropped and retransmitted.
  static constexpr Duration kQueueMax = Milliseconds(200);
  // While the queueing delay of a link exceeds this, the peer may miss heartbeats and reset its
  // connection.
  static constexpr Duration kSilenceMin = Seconds(1);
  // The timeout after which a node closes a connection on which nothing arrives
  // (net/transport/tcp_network.h), and drops everything that is queued in it.
  static constexpr Duration kHeldMax = Seconds(3);
  // The minimum and maximum delay before a node tries to reconnect.
  static constexpr Duration kRedialMin = Milliseconds(10);
  static constexpr Duration kRedialMax = Seconds(1);
  // When one direction of a connection is blocked and the reverse direction stalls for lack of TCP
  // acknowledgements, it does so within this time.
  static constexpr Duration kUnacknowledgedMax = Milliseconds(200);
  // A function that returns the approximate size of a frame on the wire, in bytes. Without one,
  // a DescribedPayload gives its own size, and every other frame counts as 100 bytes.
  using SizeFn = absl::AnyInvocable<uint64_t(const Frame&) const>;
  void set_frame_size(SizeFn size) { frame_size_ = std::move(size); }
  // Ends corruption, extra latency, and the limits on bandwidth and read rate.
  void ClearModifiers();
  // A function that encodes and decodes each arriving frame, to exercise the wire format. The
  // receiver gets the frame that it returns. It is also called for corrupted frames, which are not
  // delivered.
  using CarryFn = absl::AnyInvocable<Frame(const Frame&, FrameNumber, bool corrupt)>;
  void set_carry(CarryFn carry) { carry_ = std::move(carry); }

  // Returns the number of bytes queued on a link with limited bandwidth, summed over all shards.
  uint64_t Underway(NodeId from, NodeId to);

  const LinkCounters& counters(NodeId from, NodeId to);
  // Returns the frame counters summed over all links.
  LinkCounters total() const;
  uint64_t in_flight() const { return in_flight_; }

  void set_on_send(SendHook hook) { on_send_ = std::move(hook); }
  void set_on_deliver(DeliverHook hook) { on_deliver_ = std::move(hook); }
  // Sets the observer that is notified of every frame and blocked link; null removes it. The
  // observer must stay alive while it is set.
  void set_observer(NetworkObserver* observer) { observer_ = observer; }

 private:
  friend class SimNetwork;
  struct InFlight {
    Frame frame;
    NodeId from;
    NodeId to;
    ShardNumber shard;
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
    // The time from which the link delivers nothing because it or the reverse link is blocked;
    // kNever if it is not stalled.
    Instant stands_since = kNever;
    bool holds = false;          // whether a stall only delays frames instead of losing them
    std::vector<InFlight> held;  // frames that wait for the end of the link's stall
    Moments moments;
    uint32_t connection = 0;    // identifies the current connection; each reset increments it
    Instant connected_at = {};  // when the reconnect completes; frames sent earlier are lost
    Instant resumes_at = {};    // when TCP's back-off ends; frames sent earlier are delayed
    Duration distance = {}, extra_latency = {};
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when the link has sent everything, if its bandwidth is limited
  };
  struct SlowReader {
    uint64_t bytes_per_second = 0;
    Instant free_at = {};  // when the node will have read everything that was sent to it
  };
  // The actor and the current endpoint (null while there is none) of one shard of one node. Ports
  // are never removed.
  struct Port {
    ActorId actor;
    SimNetwork* endpoint = nullptr;
    bool was_used = false;
  };

  void Send(NodeId from, ShardNumber shard, NodeId to, Frame frame);
  void Launch(Link& link, const Occasion& occasion, NodeId from, ShardNumber shard, NodeId to,
              Frame frame, FrameNumber number);
  FrameNumber Begin(NodeId from, NodeId to, const Frame& frame, bool duplicate);
  // Records that a frame was delivered or dropped: increments `*counter`, the link's counter for
  // this outcome, and notifies the observer.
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
  // Returns true if an earlier frame of the same link and shard is in transit, in which case this
  // frame arrives again after it. Otherwise, lets the next frame arrive if it is waiting.
  bool WaitsForItsTurn(uint32_t flight);
  void SendAfterPause(uint32_t flight);
  // Resets the connection as a node does that misses heartbeats. Byte streams have no heartbeats,
  // so their break handler is not called.
  void ResetSilentConnection(NodeId from, NodeId to);
  void NotifyOfBreak(NodeId from, ShardNumber shard, NodeId to);
  bool Stands(const Link& link) const { return queue_->now() >= link.stands_since; }
  void Release(Link& link, NodeId from, NodeId to);
  void Reconnect(NodeId node);
  // Starts a reconnect. Frames that are sent before it completes are lost.
  void Dial(NodeId from, NodeId to);
  // Returns the random stream for a choice about the whole link rather than about one frame.
  RandomStream ChooseForLink(Purpose purpose, Link& link, NodeId from, NodeId to);
  void Detach(NodeId node, ShardNumber shard);
  // Returns the link from `from` to `to`, growing `links_` if necessary. The reference is valid
  // until a call with a larger node id.
  Link& LinkOf(NodeId from, NodeId to);
  Port* FindPort(NodeId node, ShardNumber shard);

  EventQueue* const queue_;
  Decisions* const decisions_;
  LinkOptions default_link_;
  Ratio corruption_;
  SizeFn frame_size_;
  CarryFn carry_;
  uint32_t nodes_ = 0;                    // the number of rows, and of columns, of `links_`
  std::vector<Link> links_;               // all links, indexed by from * nodes_ + to
  std::vector<std::vector<Port>> ports_;  // the shards' endpoints, indexed by [node][shard]
  std::map<NodeId, SlowReader> slow_readers_;
  std::vector<InFlight> flights_;
  std::vector<uint32_t> free_flights_;
  bool ordered_ = false;
  // If links are ordered: the frames in `flights_`, by link and shard and then in the order of
  // sending. The value is the frame's index there once it waits for an earlier frame.
  std::map<std::pair<uint32_t, FrameNumber>, std::optional<uint32_t>> turns_;
  uint64_t in_flight_ = 0;
  FrameNumber frames_;  // the number of the last frame sent
  SendHook on_send_;
  DeliverHook on_deliver_;
  NetworkObserver* observer_ = nullptr;
};

// The simulated network endpoint of one shard, created by NetworkModel::Attach. It sends nothing
// after the shard's actor has been killed.
class SimNetwork : public Network {
 public:
  ~SimNetwork() override;
  SimNetwork(const SimNetwork&) = delete;
  SimNetwork& operator=(const SimNetwork&) = delete;

  void Send(NodeId to, Frame frame) override;
  // Returns the number of bytes queued on the link to `to`. This is 0 unless the link has limited
  // bandwidth.
  uint64_t Underway(NodeId to) const override;
  void SetHandler(Handler handler) override;
  // Sets the handler that is called when a connection to a peer is reset. It is not called when a
  // peer dies, since the peer's machine may have lost power.
  void SetBreakHandler(BreakHandler handler) override { on_break_ = std::move(handler); }

 private:
  friend class NetworkModel;
  SimNetwork(NetworkModel* model, NodeId node, ShardNumber shard, ActorId actor);
  bool stale() const { return model_->queue_->life(actor_) != life_; }

  NetworkModel* const model_;
  const NodeId node_;
  const ShardNumber shard_;
  const ActorId actor_;
  const Life life_;
  Handler handler_;
  BreakHandler on_break_;
};

// A payload that describes itself, so that the simulator can show it without knowing its type.
class DescribedPayload : public Payload {
 public:
  // Returns the name of the group of messages to which this one belongs in a trace.
  virtual std::string family() const = 0;
  // Returns the contents as one line of text.
  virtual std::string text() const = 0;
  // Returns the contents for the determinism hash. Override this if text() leaves something out.
  virtual std::string contents() const { return text(); }
  // Returns the approximate size on the wire, which matters on links with limited bandwidth.
  virtual uint64_t bytes() const { return 100; }
};

// The IP addresses of simulated machines, and the name service. Simulation::addresses() owns it.

// Returns the address that a machine has until it is given another: 10.0.0.N for machine N < 256.
std::string DefaultAddress(NodeId machine);

class AddressTable {
 public:
  // Gives `address` to `machine` in place of its previous one. Another machine that had the address
  // has none afterwards. Existing connections of both machines are not affected.
  void Assign(NodeId machine, const std::string& address);
  // Returns the address of `machine`, or an empty string if it has none.
  std::string AddressOf(NodeId machine) const;
  // Returns the machine that has `address`, or nullopt.
  std::optional<NodeId> MachineAt(const std::string& address) const;

  // Makes `name` resolve to `addresses`. With no addresses, look-ups of the name fail.
  void SetName(const std::string& name, std::vector<std::string> addresses);
  // Returns the addresses of `name`, or none. "localhost" is always 127.0.0.1.
  std::vector<std::string> Resolve(const std::string& name) const;
  // The longest time that a look-up takes. Each look-up draws its own time.
  Duration look_up_max = Milliseconds(5);

 private:
  std::map<NodeId, std::string> addresses_;
  std::map<std::string, std::vector<std::string>> names_;
};

}  // namespace paxsim

#endif  // PAXSIM_SIM_NETWORK_H_
