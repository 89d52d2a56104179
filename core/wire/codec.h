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
#include "core/messages/message.h"
#include "core/wire/frame.h"
#include "core/wire/relay_message.h"

namespace paxosstore::wire {
class Message;
class Packet;
class Piece;
}  // namespace paxosstore::wire

namespace paxosstore {

// A node accepts a peer only if the peer reads this data format or a newer one. It equals
// storage::kOldestDataFormat.
inline constexpr uint32_t kOldestPeerDataFormat = 12;

// Returns whether a node that reads data formats up to `reads_upto` can decode the message. The
// caller must not send the message to a node that cannot.
bool IsReadableBy(const Message& message, uint32_t reads_upto);
// Returns whether the protocol `version` has this kind of message. A peer that speaks an older one
// works without such messages.
bool IsInProtocol(const Message& message, uint16_t version);

// The network address of a shard on one node, as given in that node's configuration file.
struct Place {
  std::string host;
  uint32_t peer_port = 0;  // the shard's port for other nodes; 0 if not announced
  uint32_t resp_port = 0;  // the node's port for clients
  friend bool operator==(const Place&, const Place&) = default;
};

// Reports the address of another node that the sender is connected to, as that node announced it.
struct Sighting {
  NodeId node;
  std::string host;
  uint32_t peer_port = 0;
  friend bool operator==(const Sighting&, const Sighting&) = default;
};

// A random id that a shard gets when its cluster is first started. It distinguishes the cluster
// from an earlier one with the same name. See net/transport/bootstrap.h.
struct BootstrapId {
  uint64_t number = 0;  // the random id; 0 if the sender is an older binary without one
  bool is_settled = false;
  friend bool operator==(const BootstrapId&, const BootstrapId&) = default;
};

// The handshake that identifies the sender. It is the first packet in each direction of a
// connection.
struct Hello {
  uint64_t cluster = 0;
  NodeId node;
  ShardId shard;
  Incarnation incarnation;
  // If not empty, the sender refuses the connection and closes it, and this is the reason.
  std::string refusal;
  // A random id of the sender's process, drawn when it started; 0 if unknown.
  uint64_t process = 0;
  // The newest protocol version that the sender supports.
  uint16_t speaks_upto = kProtocolVersion;
  // The newest data format that the sender can read.
  uint32_t reads_upto = kOldestPeerDataFormat;
  Place place = {};
  // These fields prove that the sender knows the cluster's secret (net/transport/cluster_secret.h).
  std::string challenge = {};
  std::vector<std::string> proofs = {};
  BootstrapId bootstrap = {};
  // Whether the cluster declares objects (net/transport/declaration_use.h).
  uint32_t declarations = 0;
  friend bool operator==(const Hello&, const Hello&) = default;
};

// Collects messages into as few frames as possible. Long messages are sent in pieces, and later
// messages go between the pieces. So a large value delays no other message.
class FrameWriter {
 public:
  FrameWriter();
  ~FrameWriter();

  // Encodes `message` for sending. Returns false, and adds nothing, if the message exceeds the
  // maximum frame size. A message that the spoken version does not have is dropped.
  [[nodiscard]] bool Add(const Message& message);
  // Returns whether the last Add has appended its message to a bundle of earlier ones.
  bool has_joined() const { return bundled_ > 1; }
  void AddHello(const Hello& hello);
  void AddSightings(const std::vector<Sighting>& sightings);
  void AddRelay(const RelayMessage& message);
  // Adds a frame with an empty packet, which keeps the connection alive.
  void AddHeartbeat();

  // Sets the protocol version of later frames, which should be the newest that both ends know.
  // Until this call the writer uses kHelloProtocolVersion.
  void Speak(uint16_t version) { version_ = version; }

  // Returns the number of encoded bytes that were added and not yet removed by Take.
  size_t bytes() const { return frames_.size() + bundle_.size() + long_bytes_; }
  // Moves all buffered frames to `*out`. If a long message is being sent in chunks, its next chunk
  // follows them. The old buffer of `*out` is reused for later frames.
  void Take(std::string* out);

 private:
  static constexpr size_t kNone = static_cast<size_t>(-1);

  // A long message that is sent in several chunks. Its long strings are not copied: `parts` holds
  // the unsent bytes as views into `encoded` and into `message`.
  struct LongMessage {
    std::unique_ptr<wire::Message> message;
    std::deque<std::string> encoded;
    std::deque<std::string_view> parts;
  };

  void AddAlone(const wire::Packet& packet);
  void Open();
  void Seal();
  void MakeRoom(size_t size);
  void CloseBundle();
  void AddLong(size_t size);
  void AddPiece();

  uint16_t version_ = kHelloProtocolVersion;
  std::string frames_;
  // The offset in `frames_` of the frame to which messages are still being added, or kNone.
  size_t open_at_ = kNone;
  // The forwarded requests and answers that were added after all that is in `frames_`, and their
  // number.
  std::string bundle_;
  size_t bundled_ = 0;
  std::deque<LongMessage> long_;
  size_t long_bytes_ = 0;
  std::unique_ptr<wire::Message> scratch_;
};

struct DecodedPacket {
  std::optional<Hello> hello;
  std::vector<Sighting> sightings;
  std::vector<std::shared_ptr<const Message>> messages;
  std::optional<RelayMessage> relay;
  size_t joined = 0;  // The number of `messages` that shared a bundle with the message before.
};

class PacketReader {
 public:
  PacketReader();
  ~PacketReader();

  // Decodes `payload` into `*packet`, replacing its content. Returns InvalidArgument with the
  // reason if the payload is malformed; `*packet` is then unusable. Never crashes, whatever the
  // bytes are. A message that arrives in pieces is returned with its last piece.
  [[nodiscard]] absl::Status Decode(std::string_view payload, DecodedPacket* packet);

 private:
  std::string_view TakeMessages(std::string_view payload, DecodedPacket* packet);
  absl::Status AddPiece(wire::Piece& piece, DecodedPacket* packet);

  std::unique_ptr<wire::Packet> scratch_;
  std::vector<std::string> pieces_;  // the chunks of a long message that have arrived so far
  size_t pieces_bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_CODEC_H_
