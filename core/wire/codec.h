// Encodes messages as frames and decodes them. No other code of core/ and storage/ uses
// Protocol Buffers.
//
// Both classes keep their buffers between calls, so a message usually needs no allocation except
// for its content.
#ifndef PAXOSSTORE_CORE_WIRE_CODEC_H_
#define PAXOSSTORE_CORE_WIRE_CODEC_H_

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "core/base/ids.h"
#include "core/replica/message.h"
#include "core/wire/frame.h"
#include "core/wire/relay_message.h"

namespace paxosstore::wire {
class Message;
class Packet;
class Piece;
}  // namespace paxosstore::wire

namespace paxosstore {

// Builds that do not announce their newest data format read this one.
inline constexpr uint32_t kUnannouncedDataFormat = 6;

// Returns whether a node that reads data formats up to `reads_upto` can decode the message. The
// caller must not send the message to a node that cannot.
bool IsReadableBy(const Message& message, uint32_t reads_upto);

// Where a shard is reached, as its node's configuration says.
struct Place {
  std::string host;
  uint32_t peer_port = 0;  // of this shard; 0: not told
  uint32_t resp_port = 0;  // of the node, for clients
  friend bool operator==(const Place&, const Place&) = default;
};

// The sender is connected to this node, which says that it is there.
struct Sighting {
  NodeId node;
  std::string host;
  uint32_t peer_port = 0;
  friend bool operator==(const Sighting&, const Sighting&) = default;
};

// See net/transport/founding.h.
struct FoundingId {
  uint64_t number = 0;  // 0: an older program
  bool is_settled = false;
  friend bool operator==(const FoundingId&, const FoundingId&) = default;
};

// The identity of the sender: the first packet in each direction.
struct Hello {
  uint64_t cluster = 0;
  NodeId node;
  ShardId shard;
  Incarnation incarnation;
  std::string refusal;   // not empty: the reason why the sender closes the connection
  uint64_t process = 0;  // drawn at random when the sender started; 0: unknown
  uint16_t speaks_upto = kProtocolVersion;       // the newest version that the sender knows
  uint32_t reads_upto = kUnannouncedDataFormat;  // the newest data format that the sender reads
  Place place = {};
  // That the sender knows the cluster's secret: net/transport/cluster_secret.h.
  std::string challenge = {};
  std::vector<std::string> proofs = {};
  FoundingId founding = {};
  friend bool operator==(const Hello&, const Hello&) = default;
};

// Collects messages into as few frames as possible. Long messages are sent in pieces, and later
// messages go between the pieces. So a large value delays no other message.
class FrameWriter {
 public:
  FrameWriter();
  ~FrameWriter();

  // False: the message is longer than a frame may be, and was not added.
  [[nodiscard]] bool Add(const Message& message);
  void AddHello(const Hello& hello);
  void AddSightings(const std::vector<Sighting>& sightings);
  void AddRelay(const RelayMessage& message);
  // Adds a frame with an empty packet.
  void AddHeartbeat();

  // The newest version that both ends know, from now on. Until then the oldest one, in which both
  // can say which they know.
  void Speak(uint16_t version) { version_ = version; }

  // Added and not taken yet.
  size_t bytes() const { return frames_.size() + long_bytes_; }
  // Moves all frames to `*out`, whose old capacity is used for the next ones, and behind them one
  // piece of a long message.
  void Take(std::string* out);

 private:
  static constexpr size_t kNone = static_cast<size_t>(-1);

  // Encoded, but for its long strings: the parts that are not sent yet point into `encoded` and
  // into the message.
  struct LongMessage {
    std::unique_ptr<wire::Message> message;
    std::deque<std::string> encoded;
    std::deque<std::string_view> parts;
  };

  void AddAlone(const wire::Packet& packet);
  void Open();
  void Seal();
  void MakeRoom(size_t size);
  void AddLong(size_t size);
  void AddPiece();

  uint16_t version_ = kOldestProtocolVersion;
  std::string frames_;
  size_t open_at_ = kNone;  // start of the frame that still takes messages
  std::deque<LongMessage> long_;
  size_t long_bytes_ = 0;
  std::unique_ptr<wire::Message> scratch_;
};

struct DecodedPacket {
  std::optional<Hello> hello;
  std::vector<Sighting> sightings;
  std::vector<std::shared_ptr<const Message>> messages;
  std::optional<RelayMessage> relay;
};

class PacketReader {
 public:
  PacketReader();
  ~PacketReader();

  // Replaces `*packet` by what `payload` holds. InvalidArgument says what is malformed; the packet
  // is then of no use. Never crashes, whatever the bytes are. A message that comes in pieces is
  // there with its last one.
  [[nodiscard]] absl::Status Decode(std::string_view payload, DecodedPacket* packet);

 private:
  std::string_view TakeMessages(std::string_view payload, DecodedPacket* packet);
  absl::Status AddPiece(wire::Piece& piece, DecodedPacket* packet);

  std::unique_ptr<wire::Packet> scratch_;
  std::vector<std::string> pieces_;  // of a message that is on its way
  size_t pieces_bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_CODEC_H_
