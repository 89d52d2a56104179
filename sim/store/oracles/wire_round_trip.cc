// Oracle "the wire carries messages": encoding and decoding a message changes none of its fields.
// The protocol tolerates the loss of many fields, so no other oracle would notice it.
#include <array>
#include <string>
#include <variant>

#include "core/wire/message_bytes.h"
#include "sim/store/oracles/probe/aside.h"
#include "sim/store/oracles/same_message.h"
#include "sim/store/oracles/seen_bundles.h"

namespace paxosstore::sim {
namespace {

class WireRoundTrip final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnSend(const Hop& hop, const Message& message) override { Sample(hop, message); }
  // OnSend sees only the items of a RowMessage.
  void OnDeliver(const Hop& hop, const Message& message) override {
    if (std::holds_alternative<RowMessage>(message.body)) Sample(hop, message);
  }

 private:
  // The oracle checks the first messages of each kind, and then a share of them.
  static constexpr uint64_t kFirstChecked = 32, kThenOneIn = 31;

  void Sample(const Hop& hop, const Message& message) {
    const uint64_t number = seen_[message.body.index()]++;
    if (number >= kFirstChecked && number % kThenOneIn != 0) return;
    Message sent = message;
    // A message that excludes an object takes the general encoder, which few reads and writes do.
    if (number % 2 == 1) sent.excluded.emplace_back("excluded");
    const Aside aside;
    codec_.Encode(sent, &frames_);
    const auto decoded = codec_.Decode(frames_);
    tally().Judged();
    if (!decoded.ok() || !SameMessage(sent, **decoded))
      FailSend(hop, "sends a message that its encoding does not preserve", sent);
  }

  std::array<uint64_t, std::variant_size_v<decltype(Message::body)>> seen_ = {};
  MessageBytes codec_;
  std::string frames_;
};
STORE_ORACLE_PART(WireRoundTrip, kWireName);

}  // namespace
}  // namespace paxosstore::sim
