#include "core/wire/codec.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/threshold.h"
#include "core/paxoslog/default_object.h"
#include "core/wire/forward_items.h"
#include "core/wire/frame.h"
#include "core/wire/frequent_messages.h"
#include "core/wire/message_to_wire.h"
#include "core/wire/wire.pb.h"
#include "google/protobuf/io/coded_stream.h"
#include "google/protobuf/io/zero_copy_stream_impl.h"
#include "google/protobuf/io/zero_copy_stream_impl_lite.h"
#include "google/protobuf/wire_format_lite.h"

namespace paxosstore {

namespace {

using google::protobuf::internal::WireFormatLite;
using google::protobuf::io::ArrayInputStream;
using google::protobuf::io::CodedOutputStream;
using google::protobuf::io::ConcatenatingInputStream;
using google::protobuf::io::ZeroCopyInputStream;

// A frame takes no further message once it is this long: the receiver works on one frame at a time.
constexpr auto kFrameTarget = THRESHOLD(kFrameBytes, size_t{256} << 10);
// A message longer than this is sent in pieces of this size.
constexpr auto kPieceBytes = THRESHOLD(kMessagePieceBytes, size_t{64} << 10);
// A frequent message (frequent_messages.h) up to this size uses the hand-written encoder.
constexpr auto kShortBytes = THRESHOLD(kFrequentMessageBytes, size_t{32} << 10);
// A scratch object that held more than this is thrown away instead of kept.
constexpr auto kScratchKeptMax = THRESHOLD(kScratchBytes, size_t{1} << 20);
// The maximum size of the protobuf tag and length before each message in a packet.
constexpr size_t kPrefixMax = 1 + 5;

constexpr uint8_t kMessagesTag = WireFormatLite::MakeTag(wire::Packet::kMessagesFieldNumber,
                                                         WireFormatLite::WIRETYPE_LENGTH_DELIMITED);

constexpr uint8_t kForwardBundleTag = WireFormatLite::MakeTag(
    wire::Packet::kForwardBundlesFieldNumber, WireFormatLite::WIRETYPE_LENGTH_DELIMITED);

uint16_t SpokenUpto(const wire::Hello& hello) {
  return static_cast<uint16_t>(
      std::clamp<uint32_t>(hello.speaks_upto(), kHelloProtocolVersion, UINT16_MAX));
}

CountUpdate CountUpdateOf(const wire::CountUpdate& in) {
  CountUpdate update{in.id(), in.first(), in.complete()};
  for (const wire::CountUpdate::Count& each : in.counts()) {
    if (each.kind() >= kSubscriptionKinds) continue;
    update.counts.push_back(
        {static_cast<SubscriptionKind>(each.kind()), each.name(), each.count()});
  }
  return update;
}

void WriteCountUpdate(const CountUpdate& update, wire::CountUpdate& out) {
  out.set_id(update.id);
  out.set_first(update.first);
  out.set_complete(update.complete);
  for (const SubscriberCount& each : update.counts) {
    wire::CountUpdate::Count& added = *out.add_counts();
    added.set_kind(static_cast<uint32_t>(each.kind));
    added.set_name(each.name);
    added.set_count(each.count);
  }
}

std::optional<RelayMessage> RelayMessageOf(const wire::Packet& packet) {
  if (packet.has_count_update()) return CountUpdateOf(packet.count_update());
  if (packet.has_count_ack()) return CountAck{packet.count_ack()};
  if (packet.has_health_query()) return HealthQuery{packet.health_query()};
  if (packet.has_health_reply())
    return HealthReply{packet.health_reply().id(), packet.health_reply().text()};
  if (packet.has_relay_ack())
    return RelayAck{packet.relay_ack().stream(), packet.relay_ack().upto()};
  if (!packet.has_relay_segment()) return std::nullopt;
  const wire::RelaySegment& in = packet.relay_segment();
  return RelaySegment{in.stream(), in.offset(),
                      in.end(),    in.dropped_upto(),
                      in.bytes(),  {in.shard_ends().begin(), in.shard_ends().end()}};
}

// Appends `message` as one element of Packet.messages: what protobuf would write for it.
void AppendElement(const wire::Message& message, size_t size, std::string& out) {
  const size_t start = out.size();
  out.resize(start + kPrefixMax + size);
  auto* begin = reinterpret_cast<uint8_t*>(out.data() + start);
  uint8_t* at = begin;
  *at++ = kMessagesTag;
  at = CodedOutputStream::WriteVarint32ToArray(static_cast<uint32_t>(size), at);
  at = message.SerializeWithCachedSizesToArray(at);
  out.resize(start + static_cast<size_t>(at - begin));
}

// Collects an encoded message in parts. Long strings are not copied: their parts point into the
// message.
class PartStream : public google::protobuf::io::ZeroCopyOutputStream {
 public:
  PartStream(std::deque<std::string>* encoded, std::deque<std::string_view>* parts)
      : encoded_(encoded), parts_(parts) {}

  bool Next(void** data, int* size) override {
    std::string& block = encoded_->emplace_back(kBlockBytes, '\0');
    *data = block.data();
    *size = static_cast<int>(block.size());
    Add(block);
    return true;
  }
  void BackUp(int count) override {
    parts_->back().remove_suffix(static_cast<size_t>(count));
    bytes_ -= count;
  }
  int64_t ByteCount() const override { return bytes_; }
  bool AllowsAliasing() const override { return true; }
  bool WriteAliasedRaw(const void* data, int size) override {
    Add({static_cast<const char*>(data), static_cast<size_t>(size)});
    return true;
  }

 private:
  static constexpr size_t kBlockBytes = 512;

  void Add(std::string_view part) {
    parts_->push_back(part);
    bytes_ += static_cast<int64_t>(part.size());
  }

  std::deque<std::string>* const encoded_;
  std::deque<std::string_view>* const parts_;
  int64_t bytes_ = 0;
};

}  // namespace

bool IsReadableBy(const Message& message, uint32_t reads_upto) {
  if (reads_upto >= kDataFormatOfDefaultObjects) return true;
  const std::string* const object = ObjectOf(message);
  return object == nullptr || !IsDefaultObject(*object);
}

bool IsInProtocol(const Message& message, uint16_t version) {
  return version >= kProtocolOfWaiters || !std::holds_alternative<WaiterNotice>(message.body);
}

FrameWriter::FrameWriter() : scratch_(std::make_unique<wire::Message>()) {}
FrameWriter::~FrameWriter() = default;

void FrameWriter::Open() {
  open_at_ = frames_.size();
  frames_.resize(open_at_ + kFrameHeaderBytes);
}

void FrameWriter::Seal() {
  if (open_at_ == kNone) return;
  SealFrame(frames_, open_at_, version_);
  open_at_ = kNone;
}

// Ensures that a frame is open for a message of about `size` bytes.
void FrameWriter::MakeRoom(size_t size) {
  if (open_at_ != kNone && frames_.size() - open_at_ + size > kFrameTarget) Seal();
  if (open_at_ == kNone) Open();
}

bool FrameWriter::Add(const Message& message) {
  if (!IsInProtocol(message, version_)) return true;
  const size_t short_bytes = std::min(kShortBytes.value(), kPieceBytes.value());
  if (IsFrequent(message, short_bytes)) {
    CloseBundle();
    MakeRoom(kShortBytes);
    AppendFrequent(message, frames_);
    return true;
  }
  if (bundled_ == kBundleItemsMax || bundle_.size() >= short_bytes) CloseBundle();
  if (version_ >= kProtocolOfForwardBundles && AppendForwardItem(message, short_bytes, bundle_)) {
    ++bundled_;
    return true;
  }
  CloseBundle();
  // IsFrequent gives the size SIZE_MAX to all other kinds of message.
  (void)CROSSES(kFrequentMessageBytes, IsFrequent(message, SIZE_MAX - 1));
  scratch_->Clear();
  ToWire(message, *scratch_);
  const size_t size = scratch_->ByteSizeLong();
  const bool fits = size + kPrefixMax <= kFramePayloadMax;
  if (fits && size > kPieceBytes) {
    AddLong(size);
  } else if (fits) {
    MakeRoom(size);
    AppendElement(*scratch_, size, frames_);
  }
  if (size > kScratchKeptMax) scratch_ = std::make_unique<wire::Message>();
  return fits;
}

// Moves the bundle of forwarded requests and answers, if there is one, into a frame.
void FrameWriter::CloseBundle() {
  if (std::exchange(bundled_, 0) == 0) return;
  MakeRoom(bundle_.size());
  frames_ += static_cast<char>(kForwardBundleTag);
  Encoder(&frames_, kVarintBytesMax + bundle_.size()).Bytes(bundle_);
  bundle_.clear();
}

void FrameWriter::AddHello(const Hello& hello) {
  wire::Packet packet;
  wire::Hello& out = *packet.mutable_hello();
  out.set_cluster(hello.cluster);
  out.set_node(hello.node.value());
  out.set_shard(hello.shard.value());
  out.set_incarnation(hello.incarnation.value());
  out.set_refusal(hello.refusal);
  out.set_process(hello.process);
  out.set_speaks_upto(hello.speaks_upto);
  out.set_reads_upto(hello.reads_upto);
  out.set_host(hello.place.host);
  out.set_peer_port(hello.place.peer_port);
  out.set_resp_port(hello.place.resp_port);
  out.set_challenge(hello.challenge);
  for (const std::string& proof : hello.proofs) out.add_proofs(proof);
  out.set_declarations(hello.declarations);
  out.set_bootstrap(hello.bootstrap.number);
  out.set_bootstrap_is_settled(hello.bootstrap.is_settled);
  AddAlone(packet);
}

void FrameWriter::AddSightings(const std::vector<Sighting>& sightings) {
  wire::Packet packet;
  for (const Sighting& sighting : sightings) {
    wire::Sighting& out = *packet.add_sightings();
    out.set_node(sighting.node.value());
    out.set_host(sighting.host);
    out.set_peer_port(sighting.peer_port);
  }
  AddAlone(packet);
}

void FrameWriter::AddRelay(const RelayMessage& message) {
  wire::Packet packet;
  if (const auto* segment = std::get_if<RelaySegment>(&message)) {
    wire::RelaySegment& out = *packet.mutable_relay_segment();
    out.set_stream(segment->stream);
    out.set_offset(segment->offset);
    out.set_end(segment->end);
    out.set_dropped_upto(segment->dropped_upto);
    out.set_bytes(segment->bytes);
    for (const uint64_t end : segment->shard_ends) out.add_shard_ends(end);
  } else if (const auto* update = std::get_if<CountUpdate>(&message)) {
    WriteCountUpdate(*update, *packet.mutable_count_update());
  } else if (const auto* ack = std::get_if<CountAck>(&message)) {
    packet.set_count_ack(ack->id);
  } else if (const auto* query = std::get_if<HealthQuery>(&message)) {
    packet.set_health_query(query->id);
  } else if (const auto* reply = std::get_if<HealthReply>(&message)) {
    packet.mutable_health_reply()->set_id(reply->id);
    packet.mutable_health_reply()->set_text(reply->text);
  } else {
    packet.mutable_relay_ack()->set_stream(std::get<RelayAck>(message).stream);
    packet.mutable_relay_ack()->set_upto(std::get<RelayAck>(message).upto);
  }
  AddAlone(packet);
}

void FrameWriter::AddHeartbeat() { AddAlone(wire::Packet()); }

void FrameWriter::AddAlone(const wire::Packet& packet) {
  CloseBundle();
  Seal();
  Open();
  CHECK(packet.AppendToString(&frames_));
  Seal();
}

void FrameWriter::AddLong(size_t size) {
  LongMessage& added = long_.emplace_back();
  added.message = std::exchange(scratch_, std::make_unique<wire::Message>());
  PartStream stream(&added.encoded, &added.parts);
  CodedOutputStream out(&stream);
  out.EnableAliasing(true);
  CHECK(added.message->SerializeToCodedStream(&out));
  out.Trim();
  // Drop trailing blocks that the encoder requested but did not use.
  while (added.parts.back().empty()) added.parts.pop_back();
  long_bytes_ += size;
}

void FrameWriter::AddPiece() {
  std::deque<std::string_view>& parts = long_.front().parts;
  wire::Packet packet;
  std::string& bytes = *packet.mutable_piece()->mutable_bytes();
  bytes.reserve(kPieceBytes);
  while (bytes.size() < kPieceBytes && !parts.empty()) {
    const std::string_view part = parts.front().substr(0, kPieceBytes - bytes.size());
    bytes.append(part);
    parts.front().remove_prefix(part.size());
    if (parts.front().empty()) parts.pop_front();
  }
  long_bytes_ -= bytes.size();
  packet.mutable_piece()->set_last(parts.empty());
  if (parts.empty()) long_.pop_front();
  AddAlone(packet);
}

void FrameWriter::Take(std::string* out) {
  CloseBundle();
  Seal();
  if (!long_.empty()) AddPiece();
  out->clear();
  std::swap(frames_, *out);
}

PacketReader::PacketReader() : scratch_(std::make_unique<wire::Packet>()) {}
PacketReader::~PacketReader() = default;

// Decodes the messages at the front of a packet one by one. Returns the rest of the payload,
// starting at the first field that is not a valid message.
std::string_view PacketReader::TakeMessages(std::string_view payload, DecodedPacket* packet) {
  for (Decoder in(payload); !payload.empty(); payload = in.rest()) {
    const uint64_t tag = in.Varint();
    const std::string_view bytes = in.Bytes();
    if (tag == kForwardBundleTag) {
      const size_t before = packet->messages.size();
      if (!DecodeForwardItems(bytes, packet->messages)) break;
      packet->joined += packet->messages.size() - before - 1;
      continue;
    }
    if (tag != kMessagesTag || !in.ok()) break;
    std::shared_ptr<const Message> message = ReadFrequent(bytes);
    if (message == nullptr) {
      scratch_->Clear();
      wire::Message& parsed = *scratch_->add_messages();
      if (!parsed.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) break;
      message = FromWire(parsed).value_or(nullptr);
      if (message == nullptr) break;
    }
    packet->messages.push_back(std::move(message));
  }
  return payload;
}

absl::Status PacketReader::Decode(std::string_view payload, DecodedPacket* packet) {
  packet->hello.reset();
  packet->sightings.clear();
  packet->messages.clear();
  packet->relay.reset();
  packet->joined = 0;
  if (payload.size() > kScratchKeptMax) scratch_ = std::make_unique<wire::Packet>();
  payload = TakeMessages(payload, packet);
  if (payload.empty()) return absl::OkStatus();
  if (!scratch_->ParseFromArray(payload.data(), static_cast<int>(payload.size()))) {
    return absl::InvalidArgumentError("malformed packet");
  }
  if (scratch_->has_hello()) {
    const wire::Hello& in = scratch_->hello();
    packet->hello = Hello{in.cluster(),
                          NodeId(in.node()),
                          ShardId(in.shard()),
                          Incarnation(in.incarnation()),
                          in.refusal(),
                          in.process(),
                          SpokenUpto(in),
                          in.reads_upto(),
                          {in.host(), in.peer_port(), in.resp_port()},
                          in.challenge(),
                          {in.proofs().begin(), in.proofs().end()},
                          {in.bootstrap(), in.bootstrap_is_settled()}};
    packet->hello->declarations = in.declarations();
  }
  for (const wire::Sighting& in : scratch_->sightings())
    packet->sightings.push_back({NodeId(in.node()), in.host(), in.peer_port()});
  packet->relay = RelayMessageOf(*scratch_);
  if (scratch_->has_piece()) return AddPiece(*scratch_->mutable_piece(), packet);
  for (const wire::Message& in : scratch_->messages()) {
    auto message = FromWire(in);
    if (!message.ok()) {
      return absl::InvalidArgumentError("message " + std::to_string(packet->messages.size()) +
                                        ": " + std::string(message.status().message()));
    }
    packet->messages.push_back(*std::move(message));
  }
  if (!scratch_->forward_bundles().empty())
    return absl::InvalidArgumentError("malformed bundle of forwarded requests");
  return absl::OkStatus();
}

absl::Status PacketReader::AddPiece(wire::Piece& piece, DecodedPacket* packet) {
  pieces_bytes_ += piece.bytes().size();
  if (pieces_bytes_ > kFramePayloadMax) {
    return absl::InvalidArgumentError("a fragmented message exceeds the size limit");
  }
  pieces_.push_back(std::move(*piece.mutable_bytes()));
  if (!piece.last()) return absl::OkStatus();
  // Parse the pieces in place: joining them first would take as long as the parsing.
  std::deque<ArrayInputStream> parts;
  std::vector<ZeroCopyInputStream*> streams;
  for (const std::string& one : pieces_) parts.emplace_back(one.data(), one.size());
  for (ArrayInputStream& part : parts) streams.push_back(&part);
  ConcatenatingInputStream whole(streams.data(), static_cast<int>(streams.size()));
  wire::Message in;
  const bool parsed = in.ParseFromZeroCopyStream(&whole);
  pieces_.clear();
  pieces_bytes_ = 0;
  if (!parsed) return absl::InvalidArgumentError("malformed message fragment");
  absl::StatusOr<std::shared_ptr<const Message>> message = FromWire(in);
  if (!message.ok()) return message.status();
  packet->messages.push_back(*std::move(message));
  return absl::OkStatus();
}

}  // namespace paxosstore
