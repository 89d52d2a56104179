// The shortcut against the generated classes, which define what is right.
#include "core/wire/frequent_messages.h"

#include <gtest/gtest.h>

#include <random>
#include <string>

#include "core/wire/message_to_wire.h"
#include "tests/core/wire/message_samples.h"

namespace paxosstore {
namespace {

// Correct messages whose numbers and lengths lie around the sizes at which a varint grows.
class FrequentSamples {
 public:
  // `largest`: all fields are there, and all numbers are as long as they can be.
  FrequentSamples(uint64_t seed, bool largest) : random_(seed), largest_(largest) {}

  Message Next() {
    Message message = NextBody();
    message.generation = Generation(static_cast<uint32_t>(Number()));
    message.configuration = ConfigurationId(static_cast<uint32_t>(Number()));
    return message;
  }

 private:
  bool Maybe() { return largest_ || random_() % 2 == 0; }
  uint64_t Number() { return largest_ ? UINT64_MAX : Maybe() ? random_() >> random_() % 64 : 0; }
  std::string Text() {
    const size_t most = random_() % 50 == 0 ? 17'000 : 140;
    return std::string(Maybe() ? most - random_() % std::min<size_t>(most, 800) : 0, 't');
  }
  Ballot SomeBallot() { return {Number(), NodeId(static_cast<uint32_t>(Number()) | 1)}; }
  ValuePtr AnyValue() {
    auto value = std::make_shared<Value>();
    value->id = {SomeBallot().replica, Incarnation(Number()), Number()};
    value->live_keys = static_cast<uint32_t>(Number());
    value->window = Text();
    value->payload = Text();
    if (Maybe()) value->expiry = {UINT32_MAX, UINT32_MAX};
    if (Maybe()) value->elements = Value::Elements::kChanged;
    if (value->elements != Value::Elements::kNone) value->effects = Text();
    return value;
  }
  SentState State() {
    SentState state;
    if (Maybe()) state.accepted = SomeBallot();
    state.promised = std::max(state.accepted, Maybe() ? SomeBallot() : Ballot());
    if (!state.accepted.IsNone() && Maybe()) state.value = AnyValue();
    return state;
  }
  std::optional<SentChosen> Chosen() {
    if (!Maybe()) return std::nullopt;
    SentChosen chosen{EntryId(Number() | 1), Maybe() ? SomeBallot() : Ballot(), nullptr};
    if (chosen.ballot.IsNone() || Maybe()) chosen.value = AnyValue();
    return chosen;
  }
  RowMessage SomeRows() {
    RowMessage rows;
    rows.bitmaps.resize(Maybe() ? random_() % 100 : random_() % 6);
    for (Bitmap& bitmap : rows.bitmaps)
      bitmap = {static_cast<Bitmap::Kind>(1 + random_() % 4), Number(), Number()};
    if (Maybe())
      rows.bundle = {Number(), State().accepted, std::make_shared<std::string>(Text()), Maybe(),
                     State().accepted};
    return rows;
  }
  Message NextBody() {
    const uint64_t kind = random_() % 5;
    if (kind == 4) return Message(SomeRows());
    if (kind == 0) return Message(ReadQuery{Text(), Number(), EntryId(Number()), State().accepted});
    if (kind == 1)
      return Message(
          ReadReply{Text(), Number(), EntryId(Number()), State(), Maybe(), Chosen(), Maybe()});
    PaxosMessage paxos{Text(), EntryId(Number()), State(), State(), {}, Chosen(), {}};
    if (Maybe()) paxos.accept_request = State();
    if (Maybe()) paxos.claim = {EntryId(Number()), static_cast<uint32_t>(Number())};
    return Message(std::move(paxos));
  }

  std::mt19937_64 random_;
  const bool largest_;
};

std::string Generated(const Message& message) {
  wire::Message out;
  ToWire(message, out);
  return out.SerializeAsString();
}

TEST(FrequentMessages, HaveTheBytesOfTheGeneratedCodeAndAreReadAgain) {
  for (uint64_t seed = 0; seed < 5000; ++seed) {
    const Message message = FrequentSamples(seed, /*largest=*/seed % 50 == 0).Next();
    ASSERT_TRUE(IsFrequent(message, 1 << 20));
    wire::Packet packet;
    ToWire(message, *packet.add_messages());
    std::string bytes = "before";
    AppendFrequent(message, bytes);
    ASSERT_TRUE(bytes == "before" + packet.SerializeAsString()) << seed;
    const auto read = ReadFrequent(Generated(message));
    ASSERT_NE(read, nullptr) << seed << ": a field is not understood";
    ASSERT_TRUE(Generated(*read) == Generated(message)) << seed;
  }
}

TEST(FrequentMessages, WhatIsReadOfDamagedBytesTheGeneratedCodeReadsToo) {
  int read_at_all = 0;
  std::mt19937_64 random(1);
  for (uint64_t seed = 0; seed < 500; ++seed) {
    const std::string good = Generated(FrequentSamples(seed, /*largest=*/false).Next());
    for (int trial = 0; trial < 100; ++trial) {
      std::string bad = good.substr(0, trial % 10 == 0 ? random() % good.size() + 1 : good.size());
      char& byte = bad[random() % bad.size()];
      byte = static_cast<char>(trial % 2 == 0 ? byte ^ (1 << random() % 8) : random() % 32);
      const auto read = ReadFrequent(bad);
      if (read == nullptr) continue;
      ++read_at_all;
      wire::Message parsed;
      ASSERT_TRUE(parsed.ParseFromString(bad)) << seed << " " << trial;
      const auto expected = FromWire(parsed);
      ASSERT_TRUE(expected.ok()) << seed << " " << trial << ": " << expected.status();
      ASSERT_TRUE(Generated(*read) == Generated(**expected)) << seed << " " << trial;
    }
  }
  EXPECT_GT(read_at_all, 5000);
}

// The shortcut would leave a new field out, and the samples above would not have it.
TEST(FrequentMessages, HaveNoFieldThatTheShortcutDoesNotKnow) {
  EXPECT_EQ(wire::PaxosMessage::descriptor()->field_count(), 7);
  EXPECT_EQ(wire::ReadQuery::descriptor()->field_count(), 4);
  EXPECT_EQ(wire::ReadReply::descriptor()->field_count(), 7);
  EXPECT_EQ(wire::SentState::descriptor()->field_count(), 3);
  EXPECT_EQ(wire::SentChosen::descriptor()->field_count(), 3);
  EXPECT_EQ(wire::EntryClaim::descriptor()->field_count(), 2);
  EXPECT_EQ(wire::RowMessage::descriptor()->field_count(), 2);
  EXPECT_EQ(wire::RowMessage::Bitmap::descriptor()->field_count(), 3);
  EXPECT_EQ(wire::RowMessage::Bundle::descriptor()->field_count(), 5);
  EXPECT_EQ(wire::Ballot::descriptor()->field_count(), 2);
  // The shortcut knows the generation and the configuration, and declines excluded objects.
  EXPECT_EQ(wire::Message::descriptor()->field_count(),
            std::variant_size_v<decltype(Message::body)> + 3);
}

TEST(FrequentMessages, LongOnesAndOtherKindsAreDeclined) {
  EXPECT_TRUE(IsFrequent(Message(ReadQuery{"1234", 1, EntryId()}), 4));
  EXPECT_FALSE(IsFrequent(Message(ReadQuery{"12345", 1, EntryId()}), 4));
  EXPECT_FALSE(IsFrequent(Message(ListQuery()), 1 << 20));
  EXPECT_EQ(ReadFrequent(Generated(Message(ListQuery()))), nullptr);
}

}  // namespace
}  // namespace paxosstore
