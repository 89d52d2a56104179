#include "core/wire/codec.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <cstring>
#include <fstream>
#include <string>
#include <vector>

#include "absl/strings/escaping.h"
#include "core/base/status_macros.h"
#include "core/wire/frame.h"
#include "core/wire/message_bytes.h"
#include "core/wire/wire.pb.h"
#include "rapidcheck/gtest.h"
#include "sim/store/oracles/same_message.h"
#include "tests/core/wire/message_samples.h"

namespace paxosstore {
namespace {

// The payloads of all whole frames in `bytes`, which must be well-formed.
std::vector<std::string> Payloads(std::string_view bytes) {
  FrameReader reader;
  std::vector<std::string> payloads;
  for (;;) {
    auto next = reader.Next();
    EXPECT_TRUE(next.ok()) << next.status().message();
    if (!next.ok()) return payloads;
    if (next->has_value()) {
      payloads.emplace_back(**next);
      continue;
    }
    if (bytes.empty()) return payloads;
    const size_t n = std::min(bytes.size(), reader.Space().size());
    std::memcpy(reader.Space().data(), bytes.data(), n);
    reader.Fill(n);
    bytes.remove_prefix(n);
  }
}

std::string Frames(FrameWriter& writer) {
  std::string out;
  writer.Take(&out);
  return out;
}

std::string ErrorOf(const std::string& payload) {
  PacketReader reader;
  DecodedPacket packet;
  return std::string(reader.Decode(payload, &packet).message());
}

TEST(CodecTest, EveryKindOfMessageSurvivesTheTripInOneFrame) {
  FrameWriter writer;
  writer.Speak(kProtocolVersion);
  std::vector<Message> sent = AllKinds();
  // With what releases before 0.3.0 leave out.
  sent.emplace_back(ListQuery{UINT64_MAX, "after", 7, true});
  sent.emplace_back(ListReply{3, {"x", "", "y"}, false, "z"});
  ForwardQuery of_restore;
  of_restore.request.commands = {model::LookAt("k")};
  of_restore.request.restores = true;
  sent.emplace_back(of_restore);
  for (const Message& message : sent) ASSERT_TRUE(writer.Add(message));
  const std::vector<std::string> payloads = Payloads(Frames(writer));
  ASSERT_EQ(payloads.size(), 1u);
  PacketReader reader;
  DecodedPacket packet;
  ASSERT_TRUE(reader.Decode(payloads[0], &packet).ok());
  EXPECT_FALSE(packet.hello.has_value());
  ASSERT_EQ(packet.messages.size(), sent.size());
  for (size_t i = 0; i < sent.size(); ++i)
    EXPECT_TRUE(sim::SameMessage(*packet.messages[i], sent[i])) << i;
}

// The writer and the reader reuse their scratch objects: nothing of one message may show in the
// next.
TEST(CodecTest, ReusedBuffersLeakNothingIntoTheNextMessage) {
  FrameWriter writer;
  writer.Speak(kProtocolVersion);
  PacketReader reader;
  const std::vector<Message> all = AllKinds();
  for (size_t a = 0; a < all.size(); ++a) {
    for (size_t b = 0; b < all.size(); ++b) {
      for (size_t i : {a, b}) {
        ASSERT_TRUE(writer.Add(all[i]));
        DecodedPacket packet;
        ASSERT_TRUE(reader.Decode(Payloads(Frames(writer)).at(0), &packet).ok());
        ASSERT_EQ(packet.messages.size(), 1u);
        EXPECT_TRUE(sim::SameMessage(*packet.messages[0], all[i])) << a << " then " << b;
      }
    }
  }
}

TEST(CodecTest, AnOlderNodeIsSentNoWaiterNotice) {
  FrameWriter writer;
  writer.Speak(kProtocolOfWaiters - 1);
  EXPECT_TRUE(writer.Add(Message(WaiterNotice{"q", NodeId(4), {}})));
  EXPECT_EQ(writer.bytes(), 0u);
}

TEST(CodecTest, HelloHasAFrameOfItsOwn) {
  FrameWriter writer;
  const Hello hello{0xfeedfacecafebeef, NodeId(3), ShardId(1), Incarnation(12), "because"};
  ASSERT_TRUE(writer.Add(AllKinds()[1]));
  writer.AddHello(hello);
  ASSERT_TRUE(writer.Add(AllKinds()[4]));
  writer.AddHeartbeat();
  const std::vector<std::string> payloads = Payloads(Frames(writer));
  ASSERT_EQ(payloads.size(), 4u);
  PacketReader reader;
  DecodedPacket packet;
  ASSERT_TRUE(reader.Decode(payloads[1], &packet).ok());
  EXPECT_EQ(packet.hello, hello);
  EXPECT_TRUE(packet.messages.empty());
  ASSERT_TRUE(reader.Decode(payloads[3], &packet).ok());
  EXPECT_FALSE(packet.hello.has_value());
  EXPECT_TRUE(packet.messages.empty());
}

TEST(CodecTest, RelayMessagesSurviveTheTrip) {
  FrameWriter writer;
  PacketReader reader;
  DecodedPacket packet;
  const RelayMessage messages[] = {
      RelaySegment{1, 2, 3, 4, "bytes", {3, 7}},
      RelayAck{5, 6},
      CountAck{},
      CountAck{7},
      HealthQuery{3},
      HealthReply{3, "text"},
      CountUpdate{8, true, false},
      CountUpdate{9, false, true, {{SubscriptionKind::kShardChannel, "a", 2}}}};
  for (const RelayMessage& message : messages) {
    writer.AddRelay(message);
    ASSERT_TRUE(reader.Decode(Payloads(Frames(writer)).at(0), &packet).ok());
    EXPECT_TRUE(packet.relay == message);
  }
  ASSERT_TRUE(reader.Decode("", &packet).ok());
  EXPECT_FALSE(packet.relay.has_value());
}

TEST(CodecTest, LongRunsOfMessagesAreCutIntoSeveralFrames) {
  FrameWriter writer;
  PaxosMessage big;
  big.state = {kHigh, kHigh, SomeValue(1, std::string(50'000, 'b'))};
  for (int i = 0; i < 20; ++i) ASSERT_TRUE(writer.Add(Message(big)));
  const std::vector<std::string> payloads = Payloads(Frames(writer));
  EXPECT_EQ(payloads.size(), 4u);
  size_t messages = 0;
  for (const std::string& payload : payloads) {
    PacketReader reader;
    DecodedPacket packet;
    ASSERT_TRUE(reader.Decode(payload, &packet).ok());
    messages += packet.messages.size();
  }
  EXPECT_EQ(messages, 20u);
}

TEST(CodecTest, MessageLongerThanAFrameIsRefusedAndLeavesNoTrace) {
  FrameWriter writer;
  ListQuery huge;
  huge.after.assign(kFramePayloadMax, 'x');
  EXPECT_FALSE(writer.Add(Message(huge)));
  EXPECT_EQ(writer.bytes(), 0u);
  ASSERT_TRUE(writer.Add(AllKinds()[0]));
  EXPECT_EQ(Payloads(Frames(writer)).size(), 1u);
}

TEST(CodecTest, MalformedPacketsSayWhatIsWrong) {
  EXPECT_EQ(ErrorOf("\xff\xff\xff"), "malformed packet");
  wire::Packet packet;
  packet.add_messages()->mutable_list_query();
  packet.add_messages();
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "message 1: not exactly one known body");
  *packet.mutable_messages(1) = packet.messages(0);
  packet.mutable_messages(1)->mutable_read_query();
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "message 1: not exactly one known body");
  packet.mutable_messages(1)->clear_list_query();
  packet.mutable_messages(1)->clear_read_query();
  wire::PaxosMessage& paxos = *packet.mutable_messages(1)->mutable_paxos();
  EncodeValue(Value(), *paxos.mutable_state()->mutable_value());
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "message 1: value without an accepted ballot");
  paxos.mutable_state()->mutable_accepted()->set_replica(1);
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()),
            "message 1: accepted ballot above the promised one");
  *paxos.mutable_state()->mutable_promised() = paxos.state().accepted();
  paxos.mutable_state()->set_value("x");
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "message 1: value: malformed encoding");
  paxos.mutable_state()->clear_value();
  paxos.mutable_chosen()->set_entry(4);
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()),
            "message 1: chosen entry with neither ballot nor value");
  paxos.mutable_chosen()->mutable_ballot()->set_replica(2);
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "");
  paxos.mutable_chosen()->set_entry(0);
  EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "message 1: chosen entry 0");
}

// What a newer node may add is skipped, not refused.
TEST(CodecTest, UnknownFieldsAreIgnored) {
  FrameWriter writer;
  ASSERT_TRUE(writer.Add(AllKinds()[1]));
  std::string payload = Payloads(Frames(writer)).at(0);
  payload += "\xfa\x01\x02hi";  // field 31, length-delimited
  PacketReader reader;
  DecodedPacket packet;
  ASSERT_TRUE(reader.Decode(payload, &packet).ok());
  EXPECT_EQ(packet.messages.size(), 1u);
}

// A payload with a right checksum but damaged contents: any outcome but a crash.
TEST(CodecTest, NoMutationOfAPacketCrashesTheDecoder) {
  FrameWriter writer;
  writer.Speak(kProtocolVersion);
  for (const Message& message : AllKinds()) ASSERT_TRUE(writer.Add(message));
  const std::string good = Payloads(Frames(writer)).at(0);
  PacketReader reader;
  DecodedPacket packet;
  size_t refused = 0;
  for (size_t at = 0; at < good.size(); ++at) {
    for (int bit = 0; bit < 8; ++bit) {
      std::string bad = good;
      bad[at] = static_cast<char>(bad[at] ^ (1 << bit));
      refused += reader.Decode(bad, &packet).ok() ? 0u : 1u;
    }
    refused += reader.Decode(good.substr(0, at), &packet).ok() ? 0u : 1u;
  }
  EXPECT_GT(refused, good.size() / 2);
}

TEST(CodecTest, NoMutationOfABundleCrashesTheParser) {
  for (const Bundle& good : {SomeReads(), SomeAccepts()}) {
    for (size_t bit = 0; bit < good.items->size() * 8; ++bit) {
      const auto bad = std::make_shared<std::string>(*good.items);
      (*bad)[bit / 8] ^= static_cast<char>(1 << bit % 8);
      const Bundle bundle{1, good.ballot, bad};
      std::vector<BundleItem> items;
      if (!ParseItems(bundle, &items)) continue;
      EXPECT_LE(items.size(), kBundleItemsMax);
      for (const BundleItem& item : items) MessageOfItem(bundle, item);
    }
  }
}

RC_GTEST_PROP(CodecTest, NoBytesCrashTheDecoder, (const std::string& bytes)) {
  PacketReader reader;
  DecodedPacket packet;
  absl::Status ignored = reader.Decode(bytes, &packet);
  (void)ignored;
}

// What comes after a long message is there before it.
TEST(CodecTest, LongMessagesComeInPiecesWithOthersBetween) {
  FrameWriter writer;
  PaxosMessage large;
  large.object = std::string(200'000, 'x');
  ASSERT_TRUE(writer.Add(Message(large)));
  const size_t bytes = writer.bytes();
  EXPECT_GT(bytes, 200'000u);
  PacketReader reader;
  std::vector<std::string> objects;
  for (int take = 0; writer.bytes() > 0; ++take) {
    if (take < 3) {
      ASSERT_TRUE(writer.Add(Message(ReadQuery{std::to_string(take), 1, EntryId(0)})));
    }
    std::string out;
    writer.Take(&out);
    EXPECT_LT(out.size(), 70'000u);
    FrameReader frames;
    while (!out.empty()) {
      const size_t part = std::min(out.size(), frames.Space().size());
      out.copy(frames.Space().data(), part);
      frames.Fill(part);
      out.erase(0, part);
      for (auto payload = frames.Next(); payload.ok() && payload->has_value();
           payload = frames.Next()) {
        DecodedPacket packet;
        ASSERT_TRUE(reader.Decode(**payload, &packet).ok());
        for (const auto& message : packet.messages) {
          if (const auto* query = std::get_if<ReadQuery>(&message->body)) {
            objects.push_back(query->object);
          } else {
            objects.push_back(std::get<PaxosMessage>(message->body).object);
          }
        }
      }
    }
  }
  EXPECT_EQ(objects, (std::vector<std::string>{"0", "1", "2", large.object}));
}

TEST(CodecTest, FramesAreInTheVersionThatBothKnow) {
  FrameWriter writer;
  std::string first, second;
  writer.AddHello(Hello());
  writer.Take(&first);
  writer.Speak(kProtocolVersion + 1);  // as a later build may
  writer.AddHeartbeat();
  writer.Take(&second);
  EXPECT_EQ(first[4], kHelloProtocolVersion) << "before anything is known of the other end";
  EXPECT_EQ(second[4], kProtocolVersion + 1);
}

// Returns what a peer that speaks `version` decodes of `message`.
absl::StatusOr<DecodedPacket> ReceivedIn(uint16_t version, const Message& message) {
  FrameWriter writer;
  writer.Speak(version);
  EXPECT_TRUE(writer.Add(message));
  DecodedPacket packet;
  for (const std::string& payload : Payloads(Frames(writer)))
    RETURN_IF_ERROR(PacketReader().Decode(payload, &packet));
  return packet;
}

TEST(CodecTest, ABitmapAndABundleShareAMessage) {
  const Message rows(RowMessage{{{Bitmap::Kind::kVoted, 9, 0b11}}, SomeReads()});
  const auto received = ReceivedIn(7, rows).value().messages.at(0);
  EXPECT_EQ(ToString(*received), "voted in bundle 9: 0 1; bundle 8 of reads: k[5] l[0]");
}

// Returns 100 forwarded requests and answers, a heartbeat, and one more request.
std::vector<Message> ManyForwarded() {
  std::vector<Message> all;
  for (uint64_t i = 0; i < 50; ++i) {
    ForwardQuery query;
    query.round = i;
    query.request.object = "k";
    query.request.commands.assign(1 + i % 2, model::LookAt("k"));
    query.request.commands[0].submission = i;
    query.request.commands[0].has_blocked = i % 7 == 0;
    query.request.id = {ClientId(UINT64_MAX), 2, EntryId(3), i % 2 == 0, 4};
    query.request.forward_id = 5;
    query.request.delegated = i % 3 == 0;
    if (i % 5 != 0) query.ticket = {6, 7};
    all.emplace_back(query);
    all.emplace_back(
        ForwardReply{i, {Outcome::kOk, {model::Reply::Bulk("v")}, EntryId(8), {}, false, 9}});
  }
  all.emplace_back(Heartbeat{});
  all.push_back(all.front());
  return all;
}

TEST(CodecTest, ForwardedRequestsShareBundlesFromVersion9AndKeepTheirOrder) {
  const std::vector<Message> sent = ManyForwarded();
  for (const uint16_t version : {uint16_t{8}, uint16_t{9}}) {
    FrameWriter writer;
    writer.Speak(version);
    size_t joined = 0;
    for (const Message& message : sent) {
      ASSERT_TRUE(writer.Add(message));
      joined += writer.has_joined();
    }
    EXPECT_EQ(sent.size() - joined, version == 9 ? 4 : sent.size());
    DecodedPacket packet;
    ASSERT_TRUE(PacketReader().Decode(Payloads(Frames(writer)).at(0), &packet).ok());
    EXPECT_EQ(packet.joined, joined);
    ASSERT_EQ(packet.messages.size(), sent.size());
    for (size_t i = 0; i < sent.size(); ++i)
      EXPECT_TRUE(sim::SameMessage(*packet.messages[i], sent[i])) << i;
  }
}

TEST(CodecTest, ATruncatedForwardedItemIsRefused) {
  for (const size_t i : {0u, 1u, 2u}) {
    FrameWriter writer;
    writer.Speak(kProtocolVersion);
    ASSERT_TRUE(writer.Add(ManyForwarded()[i]));
    wire::Packet packet;
    ASSERT_TRUE(packet.ParseFromString(Payloads(Frames(writer)).at(0)));
    ASSERT_EQ(packet.forward_bundles_size(), 1);
    while (!packet.forward_bundles(0).empty()) {
      packet.mutable_forward_bundles(0)->pop_back();
      EXPECT_EQ(ErrorOf(packet.SerializeAsString()), "malformed bundle of forwarded requests");
    }
  }
}

// A new field must be added to forward_items.cc too, or keep its message out of bundles.
TEST(CodecTest, ForwardedItemsKnowAllFields) {
  EXPECT_EQ(wire::ForwardQuery::descriptor()->field_count(), 16);
  EXPECT_EQ(wire::ForwardQuery::Command::descriptor()->field_count(), 3);
  EXPECT_EQ(wire::ForwardReply::descriptor()->field_count(), 10);
}

TEST(CodecTest, MalformedBundlesAndBitmapsAreRefused) {
  const auto is_refused = [](Ballot ballot, const std::string& items, bool prepares = false,
                             Ballot earlier_vote = {}) {
    const Bundle bundle{1, ballot, std::make_shared<const std::string>(items), prepares,
                        earlier_vote};
    const auto received = ReceivedIn(7, Message(RowMessage{{}, bundle})).value().messages.at(0);
    std::vector<BundleItem> parsed;
    return !ParseItems(std::get<RowMessage>(received->body).bundle.value(), &parsed);
  };
  const Bundle accepts = SomeAccepts();
  EXPECT_TRUE(is_refused(accepts.ballot, ""));
  EXPECT_TRUE(is_refused(accepts.ballot, *accepts.items + "x"));
  EXPECT_TRUE(is_refused(accepts.ballot, *SomeReads().items));
  const Ballot unanimous = UnanimousBallot(NodeId(2), ConfigurationId(), Incarnation(1));
  EXPECT_FALSE(is_refused({1, NodeId(2)}, *accepts.items, /*prepares=*/true, unanimous));
  EXPECT_TRUE(is_refused({1, NodeId(3)}, *accepts.items, /*prepares=*/true, unanimous));
  EXPECT_TRUE(is_refused({1, NodeId(2)}, *accepts.items, /*prepares=*/true, FastBallot(NodeId(2))));
  EXPECT_TRUE(is_refused(FastBallot(NodeId(2)), *accepts.items, /*prepares=*/true, unanimous));
  std::string items;
  for (size_t count = 1; count <= kBundleItemsMax + 1; ++count) {
    AppendReadItem(std::string(750 + count, 'k'), EntryId(), items);
    EXPECT_EQ(is_refused(Ballot(), items), count > kBundleItemsMax) << count;
  }
  for (const Bitmap::Kind kind : {Bitmap::Kind{0}, Bitmap::Kind{5}})
    EXPECT_FALSE(ReceivedIn(7, Message(RowMessage{{{kind, 1, 1}}, {}})).ok());
}

TEST(CodecTest, WhoDoesNotNameItsVersionsHasTheOldestProtocolAndNoDataFormat) {
  wire::Packet packet;
  packet.mutable_hello()->set_node(2);
  DecodedPacket decoded;
  ASSERT_TRUE(PacketReader().Decode(packet.SerializeAsString(), &decoded).ok());
  EXPECT_EQ(decoded.hello->speaks_upto, 4);
  EXPECT_EQ(decoded.hello->reads_upto, 0u);
}

// --- what is kept: tests/data/formats/README.md tells what to do when these fail

std::string PathOfKept(uint16_t version) {
  return "tests/data/formats/wire-" + std::to_string(version) + ".txt";
}

// A line for each message of AllKinds(), as far as there were so many.
std::vector<std::string> KeptMessages(uint16_t version) {
  std::ifstream file(PathOfKept(version));
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

TEST(KeptMessages, NoMessageChangesWithoutANewVersion) {
  MessageBytes coder;
  std::vector<std::string> now;
  for (const Message& message : AllKinds()) {
    std::string frames;
    coder.Encode(message, &frames);
    now.push_back(std::string(absl::BytesToHexString(frames)));
  }
  if (std::getenv("REWRITE_GOLDEN") != nullptr) {
    std::ofstream file(PathOfKept(kProtocolVersion));
    for (const std::string& line : now) file << line << "\n";
  }
  EXPECT_EQ(now, KeptMessages(kProtocolVersion)) << "see tests/data/formats/README.md";
}

// The first thing that two nodes say to each other, before either knows the other's versions.
TEST(KeptMessages, AHelloOfTheOldestProtocolIsUnderstood) {
  const Hello said{7, NodeId(2), ShardId(1), Incarnation(300), "why", 9, 4, 6};
  const std::string kept = absl::HexStringToBytes(
      "12220907000000000000001002180120ac022a0377687931090000000000000038044006");
  DecodedPacket decoded;
  ASSERT_TRUE(PacketReader().Decode(kept, &decoded).ok());
  EXPECT_EQ(decoded.hello, said);
}

TEST(KeptMessages, PubSubPacketsOfProtocol8AreUnderstood) {
  const std::pair<const char*, RelayMessage> kept[] = {
      {"8a04160901000000000000001002180320042a016232020307", RelaySegment{1, 2, 3, 4, "b", {3, 7}}},
      {"92040b0905000000000000001006", RelayAck{5, 6}},
      {"e208140909000000000000001801220708021201611802",
       CountUpdate{9, false, true, {{SubscriptionKind::kShardChannel, "a", 2}}}},
      {"e9080700000000000000", CountAck{7}}};
  for (const auto& [hex, message] : kept) {
    DecodedPacket decoded;
    ASSERT_TRUE(PacketReader().Decode(absl::HexStringToBytes(hex), &decoded).ok()) << hex;
    EXPECT_TRUE(decoded.relay == message) << hex;
  }
}

TEST(KeptMessages, EveryVersionThatIsSpokenIsUnderstood) {
  const std::vector<Message> all = AllKinds();
  for (uint16_t version = kOldestProtocolVersion; version <= kProtocolVersion; ++version) {
    const std::vector<std::string> kept = KeptMessages(version);
    ASSERT_FALSE(kept.empty()) << PathOfKept(version) << ": run from the source root";
    for (size_t i = 0; i < kept.size(); ++i) {
      MessageBytes coder;
      const auto message = coder.Decode(std::string(absl::HexStringToBytes(kept[i])));
      ASSERT_TRUE(message.ok()) << PathOfKept(version) << ":" << i + 1 << ": " << message.status();
      EXPECT_TRUE(sim::SameMessage(**message, all[i])) << PathOfKept(version) << ":" << i + 1;
    }
  }
}

}  // namespace
}  // namespace paxosstore
