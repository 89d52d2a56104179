// A simulated client: a machine outside the cluster that performs one operation after another.
// Faults of single nodes and links do not hit it.
#ifndef PAXSIM_CLIENT_H_
#define PAXSIM_CLIENT_H_

#include <paxsim/node.h>
#include <paxsim/options.h>
#include <paxsim/performance.h>

#include <cstdint>
#include <functional>
#include <iterator>
#include <optional>
#include <string>
#include <type_traits>

namespace paxsim {

// The totals of all clients of a run.
struct ClientTotals {
  uint64_t begun = 0, answered = 0, not_done = 0;
  // When the most recent acknowledged operation had begun; nullopt if there is none.
  std::optional<Instant> newest_answered;
  std::vector<ListedOperation> operations;  // in the order of their starts
  std::vector<RequestTime> requests;        // in the order of their starts, like Trace::operations
};

class Client final : public Node {
 public:
  // Creates client number `index`, from 1, on the machine `id`. `totals` must outlive the client.
  Client(Simulation* simulation, NodeId id, uint32_t index, ClientTotals* totals);

  uint32_t index() const { return index_; }

  // --- The random choices of the current operation. They do not depend on other operations, so a
  // failure survives when shrinking removes those. ---

  // Returns a number in [0, bound). REQUIRES: bound > 0.
  uint64_t Below(uint64_t bound) { return choices_.Below(bound); }
  bool Chance(uint64_t numerator, uint64_t denominator) {
    return choices_.Chance({numerator, denominator});
  }
  // Returns a random element of a container that is not empty.
  template <typename Container>
  auto Pick(const Container& container) {
    return *std::next(std::begin(container),
                      static_cast<std::ptrdiff_t>(Below(std::size(container))));
  }
  // Returns a positive number that identifies the current operation: 1703 is operation 17 of
  // client 3.
  int Unique() const { return static_cast<int>(number_ * 100 + index_); }

  // --- Requests ---

  // Runs `work` on a fiber of `node`, without using the network, and blocks until it has returned.
  // This is the way to use an embedded library. Returns the result of `work` as a std::optional
  // (for void, a bool), which is empty if the node's process ends first, or does not serve. In the
  // last case `work` is not called, and the current request counts as refused unless it has other
  // attempts. If `work` itself returns a std::optional, the two are merged.
  template <typename Function>
  auto RunOn(Node& node, Function work) {
    if constexpr (std::is_void_v<decltype(work())>) {
      return RunOn(node, [&work] { return work(), true; }).has_value();
    } else {
      decltype(std::optional(work())) result;
      Visit(node, [&] { result = work(); });
      return result;
    }
  }
  // Calls `perform`, which makes one request and returns its result as a std::optional; nullopt
  // means that the outcome is unknown. Counts the request towards the run's progress, shows it in
  // the trace as `command`, and returns the result. History::Record calls this.
  template <typename Function>
  auto Record(std::string command, Function perform) {
    BeginRequest(std::move(command));
    std::optional result = perform();
    EndRequest(result.has_value() ? std::optional(Show(*result)) : std::nullopt);
    return result;
  }
  // Declares that the request in the current Record has certainly had no effect. Returns nullopt,
  // for `return client.Refused();`.
  std::nullopt_t Refused() { return refused_ = true, std::nullopt; }
  // Returns true if the most recent request was refused.
  bool refused() const { return refused_; }

  // --- For the code that runs the simulation ---

  // Calls `operation` as this client's operation `number`. REQUIRES: called on a fiber of this
  // client.
  void Perform(uint64_t number, absl::FunctionRef<void(Client&)> operation);
  bool busy() const { return busy_; }

 private:
  void Visit(Node& node, absl::FunctionRef<void()> work);
  void BeginRequest(std::string command);
  void EndRequest(std::optional<std::string> reply);
  void OnCallEnded(NodeId to, Moment sent, const Envelope& request) override;
  // Returns the current request in the trace, or null if there is none or nothing is recorded.
  TracedOperation* traced() {
    return traced_.has_value() ? &trace_->operations[*traced_] : nullptr;
  }

  const uint32_t index_;
  ClientTotals* const totals_;
  uint64_t number_ = 0;
  RandomStream choices_ = RandomStream::Calm();
  bool busy_ = false, refused_ = false;
  bool attempted_ = false;  // whether the current request has been passed to a node
  size_t request_ = 0;      // the index of the current request in ClientTotals::requests
  std::optional<size_t> traced_;
};

}  // namespace paxsim

#endif  // PAXSIM_CLIENT_H_
