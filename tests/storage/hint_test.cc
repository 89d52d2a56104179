// Hints: a start that reads them comes to what reading the segments would, and whatever is wrong
// with one makes it be ignored.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <vector>

#include "sim/store/oracles/shadow/range_summaries.h"
#include "storage/entries/hint_format.h"
#include "storage/entries/replay.h"
#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

using Elements = Value::Elements;

constexpr uint32_t kHintedObjects = 30;

StoreOptions HintedOptions(bool hints = true) {
  StoreOptions options;
  options.segment_bytes = 4096;
  options.spare_segments = 1;
  options.garbage_percent_max = 100;
  options.hints = hints;
  options.seal_after = {};
  return options;
}

std::string HintedName(uint32_t i) { return "object-" + std::to_string(i); }

// Objects in all states, over several segments; some records of each are garbage.
void WriteRound(Machine& machine, uint32_t round) {
  for (uint32_t i = 0; i < kHintedObjects; ++i) {
    const uint64_t chosen = machine.store().Load(HintedName(i))->chosen.value();
    const auto elements = static_cast<Elements>(i % 4 == 0 ? (round % 3 == 0 ? 1 : 2) : 0);
    const ValuePtr value = MakeElementsValue(100 * i + round, std::string(i, 'v'), elements, i);
    EntryRecord record = Chosen(HintedName(i), chosen + 1, value);
    if (i % 4 == 1) record = Accept(HintedName(i), chosen + 1, {round + 1, NodeId(1)}, value);
    if (i % 4 == 2) record = Promise(HintedName(i), chosen + 1, {round + 1, NodeId(2)});
    ASSERT_TRUE(machine.WriteDurably(record).ok());
  }
}

std::unique_ptr<Machine> HintedLog() {
  auto machine = std::make_unique<Machine>(1, HintedOptions());
  EXPECT_TRUE(machine->Open().ok());
  for (uint32_t round = 0; round < 8; ++round) WriteRound(*machine, round);
  machine->RunAll();
  machine->KillProcess();
  machine->disk().Crash();
  return machine;
}

// Everything that the store says of its objects.
std::string Contents(Machine& machine) {
  std::string all = std::to_string(machine.store().counts().live_keys);
  for (uint32_t i = 0; i < kHintedObjects; ++i) {
    const absl::StatusOr<LogState> log = machine.store().Load(HintedName(i));
    if (!log.ok()) return log.status().ToString();
    all +=
        "\n" + HintedName(i) + " " + ToString(log->chosen) + " " + ToString(log->pending.promised);
    if (log->chosen_value != nullptr) all += " " + ToString(log->chosen_value->id);
    if (log->pending.value != nullptr) all += " " + ToString(log->pending.value->id);
    for (EntryId entry : machine.store().HeldEntries(HintedName(i))) {
      const absl::StatusOr<ValuePtr> value = machine.store().LoadEntry(HintedName(i), entry);
      all += " " + (value.ok() ? ToString((*value)->id) : value.status().ToString());
    }
  }
  return all;
}

std::vector<std::string> Hints(Machine& machine) {
  std::vector<std::string> hints;
  for (const std::string& name : machine.disk().DurableNames()) {
    if (ParseHintName(name).has_value()) hints.push_back(name);
  }
  return hints;
}

std::string Bytes(Machine& machine, const std::string& name) {
  return *machine.disk().DurableContents(name, 0, *machine.disk().DurableSize(name));
}

void Replace(Machine& machine, const std::string& name, const std::string& bytes) {
  machine.RemoveFile(name);
  machine.StoreFile(name, bytes);
}

std::string ContentsWithoutHints() {
  std::unique_ptr<Machine> machine = HintedLog();
  machine->options().hints = false;
  EXPECT_TRUE(machine->Open().ok());
  return Contents(*machine);
}

TEST(Hint, AStartFromHintsComesToWhatTheSegmentsSay) {
  std::unique_ptr<Machine> machine = HintedLog();
  ASSERT_GE(Hints(*machine).size(), 2u);
  ASSERT_TRUE(machine->Open().ok());
  EXPECT_EQ(Contents(*machine), ContentsWithoutHints());
}

// Writes a random record that the state of a random object allows, and sometimes releases entries.
void WriteAtRandom(EntryStore& store, std::mt19937& random) {
  const std::string name =
      HintedName(static_cast<uint32_t>(random() % kHintedObjects * (random() % 4)));
  StoreHandle handle;
  const StoredRow row = store.FindRow(name, &handle);
  const auto elements = static_cast<Elements>(std::min<uint64_t>(random() % 4, 2));
  const ValuePtr value = MakeElementsValue(random(), "value", elements);
  const bool promotes = !row.accepted.IsNone() && random() % 2 == 0;
  const uint64_t next = row.chosen.value() + 1;
  const Ballot ballot = {row.promised.round + 1, NodeId(1)};
  const EntryRecord records[] = {Accept(name, next + promotes, ballot, value, promotes),
                                 Promise(name, next + promotes, ballot, promotes),
                                 Chosen(name, next, value)};
  store.Write(random() % 20 == 0 ? RemovalOf(name) : records[random() % 3], Done());
  if (random() % 4 == 0) store.Release(name, row.chosen);
}

// Compares a hint, entry by entry, with a replay of its segment. Returns false if the hint is
// unfinished, or if its slot holds another segment by now.
bool CompareWithSegment(const std::string& hint, std::string_view slot) {
  const std::optional<HintHeader> header = DecodeHintHeader(hint);
  if (!header.has_value()) return false;
  Directory replayed;
  for (uint64_t at = kFirstGroupAt; at < header->end;) {
    const std::optional<GroupHeader> group = DecodeGroupHeader(slot.substr(at), header->mark);
    if (!group.has_value() || group->segment != header->segment) return false;
    RecordCursor cursor(slot.substr(at + kHeaderBytes, group->payload_length), group->segment,
                        at + kHeaderBytes);
    while (const auto record = cursor.Next()) EXPECT_TRUE(Replay(*record, replayed).ok());
    at = AlignGroup(group->end());
  }
  std::multiset<std::string> expected, found;
  for (uint64_t i = 0; i < replayed.size(); ++i) {
    std::string entry;
    EncodeHintEntry(replayed, replayed.object(i), kDataFormat, entry);
    expected.insert(entry);
  }
  std::string_view rest = std::string_view(hint).substr(kHintHeaderBytes);
  for (uint32_t index = 0; index < header->blocks; ++index) {
    Decoder in(TakeHintBlock({header->segment, header->writer, index}, &rest).value());
    for (std::string_view from = in.rest(); DecodeHintEntry(header->segment, in); from = in.rest())
      found.emplace(from.substr(0, from.size() - in.rest().size()));
  }
  EXPECT_EQ(found, expected);
  EXPECT_EQ(header->objects, expected.size());
  return true;
}

TEST(Hint, SaysExactlyWhatAReplayOfItsSegmentDoes) {
  int compared = 0;
  for (uint32_t seed = 0; seed < 30; ++seed) {
    SCOPED_TRACE(seed);
    Machine machine(seed, HintedOptions());
    machine.options().garbage_percent_max = 60;
    machine.options().zero_chunk_bytes = 256 << seed % 4;
    ASSERT_TRUE(machine.Open().ok());
    std::mt19937 random(seed);
    for (int write = 1; write <= 3000 && !HasFailure(); ++write) {
      WriteAtRandom(machine.store(), random);
      machine.RunSome(random() % (1 + seed % 5));
      if (write % 500 != 0) continue;
      machine.RunAll();
      for (const std::string& name : Hints(machine)) {
        const std::string slot = SlotName(*ParseHintName(name));
        if (!machine.disk().DurableSize(slot).ok()) continue;
        compared += CompareWithSegment(Bytes(machine, name), Bytes(machine, slot));
      }
      if (write % 1000 != 0) continue;
      machine.Crash();
      ASSERT_TRUE(machine.Open().ok());
    }
  }
  EXPECT_GT(compared, 200);
}

std::optional<std::string> CompareRangesWithDisk(EntryStore& store) {
  std::vector<LogState> logs(store.counts().objects);
  sim::RecordedStates states;
  for (size_t i = 0; i < logs.size(); ++i) {
    logs[i] = *store.Load(store.NameOf(i));
    states.emplace_back(store.NameOf(i), &logs[i]);
  }
  return sim::FindWrongRange(store, states);
}

uint32_t UnknownAfterCrash(Machine& machine) {
  machine.Crash();
  EXPECT_TRUE(machine.Open().ok());
  EXPECT_EQ(CompareRangesWithDisk(machine.store()), std::nullopt);
  return machine.store().SummaryOfRange(Places()).unknown;
}

TEST(Hint, AStartKnowsAllFingerprints) {
  for (uint32_t seed = 0; seed < 10; ++seed) {
    SCOPED_TRACE(seed);
    Machine machine(seed, HintedOptions());
    machine.options().garbage_percent_max = 60 + 4 * seed;
    ASSERT_TRUE(machine.Open().ok());
    std::mt19937 random(seed);
    for (int write = 1; write <= 2000; ++write) {
      WriteAtRandom(machine.store(), random);
      machine.RunSome(random() % 5);
      if (write % 50 != 0) continue;
      ASSERT_EQ(CompareRangesWithDisk(machine.store()), std::nullopt);
      if (write % 250 != 0) continue;
      ASSERT_EQ(UnknownAfterCrash(machine), 0u);
    }
  }
}

TEST(Hint, OfAnOlderFormatIsWrittenAgainWithFingerprints) {
  Machine machine(1, HintedOptions());
  machine.options().format_to_write = [] { return kDataFormatOfFingerprints - 1; };
  ASSERT_TRUE(machine.Open().ok());
  WriteRound(machine, 0);
  uint64_t entry = 0;
  const auto fill_segments = [&](uint64_t upto) {
    while (entry++ < upto)
      ASSERT_TRUE(machine.WriteDurably(Chosen("filler", entry, MakeValue(entry, "v"))).ok());
    machine.RunAll();
  };
  fill_segments(200);
  machine.options().format_to_write = [] { return kDataFormatOfFingerprints; };
  EXPECT_GT(UnknownAfterCrash(machine), 0u);
  const RangeSummary incomplete = machine.store().SummaryOfRange(Places());
  EXPECT_FALSE(incomplete.Matches(incomplete));
  fill_segments(1000);
  EXPECT_EQ(UnknownAfterCrash(machine), 0u);
}

// The segment itself is not read: damage there goes unnoticed until a value is.
TEST(Hint, IsReadInsteadOfTheSegment) {
  std::unique_ptr<Machine> machine = HintedLog();
  const std::string slot = SlotName(*ParseHintName(Hints(*machine).front()));
  ASSERT_TRUE(machine->disk().FlipBit(slot, 210, 1).ok());
  EXPECT_TRUE(machine->Open().ok());
  machine->KillProcess();
  machine->options().hints = false;
  EXPECT_TRUE(absl::IsDataLoss(machine->Open()));
}

// Several segments that nothing makes free.
void WriteObjects(Machine& machine, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; ++i) {
    const ValuePtr value = MakeElementsValue(i, std::string(100, 'v'), Elements::kNone, 1);
    ASSERT_TRUE(machine.WriteDurably(Chosen("kept-" + std::to_string(i), 1, value)).ok());
  }
}

TEST(Hint, IsWrittenWithoutReadingTheSegment) {
  Machine machine(1, HintedOptions());
  ASSERT_TRUE(machine.Open().ok());
  const uint64_t reads = machine.disk().reads();
  WriteObjects(machine, 0, 200);
  machine.RunAll();
  EXPECT_GE(Hints(machine).size(), 6u);
  EXPECT_EQ(machine.disk().reads(), reads);
}

// A slot may be given away and come back. Then a version of its objects may repeat, or go back.
TEST(Hint, TellsOfAnObjectThatWasRemovedAndWrittenAnew) {
  for (const uint64_t anew : {4u, 3u, 2u}) {
    Machine machine(1, HintedOptions());
    ASSERT_TRUE(machine.Open().ok());
    const auto choose = [&machine](uint64_t entry) {
      const ValuePtr value = MakeElementsValue(entry, "v", Elements::kChanged, 1);
      ASSERT_TRUE(machine.WriteDurably(Chosen("moved", entry, value)).ok());
    };
    WriteObjects(machine, 0, 40);
    choose(3);
    WriteObjects(machine, 40, 80);
    machine.store().Write(RemovalOf("moved"), [](const absl::Status&) {});
    choose(anew);
    WriteObjects(machine, 80, 120);
    choose(anew + 1);
    machine.RunAll();
    machine.KillProcess();
    const std::string first = SlotName(*ParseHintName(Hints(machine).front()));
    ASSERT_TRUE(machine.disk().FlipBit(first, 210, 1).ok());
    ASSERT_TRUE(machine.Open().ok()) << "the hints of other segments are still used; " << anew;
    EXPECT_EQ(machine.store().HeldEntries("moved"),
              (std::vector{EntryId(anew), EntryId(anew + 1)}));
  }
}

TEST(Hint, IsWrittenForSegmentsBehindLostOnes) {
  Machine machine(1, HintedOptions());
  machine.options().hints = false;
  ASSERT_TRUE(machine.Open().ok());
  WriteObjects(machine, 0, 200);
  machine.KillProcess();
  std::vector<std::string> slots;
  for (const std::string& name : machine.disk().DurableNames()) {
    if (ParseSlotName(name).has_value()) slots.push_back(name);
  }
  ASSERT_GE(slots.size(), 8u);
  for (const size_t lost : {1, 2, 3}) machine.RemoveFile(slots[lost]);
  machine.options().hints = machine.options().repair = true;
  ASSERT_TRUE(machine.Open().ok());
  WriteObjects(machine, 200, 400);
  machine.RunAll();
  const std::string behind = HintName(*ParseSlotName(slots.back()));
  EXPECT_EQ(std::ranges::count(Hints(machine), behind), 1);
}

// One start for each byte, each length, each pair of sectors.
class DamagedHint : public testing::Test {
 protected:
  void ExpectIgnored(const std::string& damaged, const std::string& what) {
    Replace(*machine_, name_, damaged);
    ASSERT_TRUE(machine_->Open().ok()) << what;
    ASSERT_EQ(Contents(*machine_), contents_) << what;
    machine_->KillProcess();
  }

  std::unique_ptr<Machine> machine_ = HintedLog();
  const std::string name_ = Hints(*machine_).front();
  const std::string whole_ = Bytes(*machine_, name_);
  const std::string contents_ = ContentsWithoutHints();
};

TEST_F(DamagedHint, EveryFlippedByteIsHarmless) {
  for (size_t at = 0; at < whole_.size(); ++at) {
    std::string damaged = whole_;
    damaged[at] = static_cast<char>(damaged[at] ^ (1 << at % 8));
    ExpectIgnored(damaged, "byte " + std::to_string(at));
    if (HasFatalFailure()) return;
  }
}

TEST_F(DamagedHint, EveryTruncationIsHarmless) {
  for (size_t length = 0; length < whole_.size(); ++length) {
    ExpectIgnored(whole_.substr(0, length), "length " + std::to_string(length));
    if (HasFatalFailure()) return;
  }
}

TEST_F(DamagedHint, SwappedSectorsAreHarmless) {
  constexpr size_t kSector = 32;
  for (size_t a = 0; a + kSector <= whole_.size(); a += kSector) {
    for (size_t b = a + kSector; b + kSector <= whole_.size(); b += kSector) {
      std::string damaged = whole_;
      damaged.replace(a, kSector, whole_, b, kSector);
      damaged.replace(b, kSector, whole_, a, kSector);
      ExpectIgnored(damaged, std::to_string(a) + " and " + std::to_string(b));
      if (HasFatalFailure()) return;
    }
  }
}

// These show only after some of the hint was applied: here, a promise that was never made.
TEST_F(DamagedHint, NonsenseBehindSoundChecksumsLeavesNoTrace) {
  HintHeader header = *DecodeHintHeader(whole_);
  header.blocks = 1;
  header.objects = 2;
  const auto promise = [&header](uint64_t round) {
    Directory directory;
    ObjectLogState state;
    state.promised = {round, NodeId(1)};
    state.newest = {header.segment, header.last_group, 1};
    directory.Update(directory.FindOrAdd("stranger"), state);
    std::string entry;
    EncodeHintEntry(directory, directory.object(0), kDataFormat, entry);
    return entry;
  };
  const std::map<std::string, std::string> ends = {
      {"too few entries", ""}, {"malformed", "\x7f"}, {"a promise taken back", promise(8)}};
  for (const auto& [what, end] : ends) {
    std::string block = std::string(kHintBlockHeaderBytes, '\0') + promise(9) + end;
    SealHintBlock({header.segment, header.writer, 0}, block);
    Replace(*machine_, name_, EncodeHintHeader(header) + block);
    ASSERT_TRUE(machine_->Open().ok()) << what;
    EXPECT_EQ(Contents(*machine_), contents_) << what;
    EXPECT_FALSE(machine_->store().SummaryOf("stranger").has_value()) << what;
    machine_->KillProcess();
  }
}

TEST_F(DamagedHint, ThatOfAnotherSlotIsIgnored) {
  const std::vector<std::string> hints = Hints(*machine_);
  ExpectIgnored(Bytes(*machine_, hints.back()), "another slot's");
  machine_->RemoveFile(name_);
  ASSERT_TRUE(machine_->Open().ok());
  EXPECT_EQ(Contents(*machine_), contents_);
}

TEST(Hint, ThatOfAnEarlierUseOfTheSlotIsIgnored) {
  StoreOptions options = HintedOptions();
  options.garbage_percent_max = 10;
  Machine machine(1, options);
  ASSERT_TRUE(machine.Open().ok());
  std::map<std::string, std::string> earlier;
  for (uint32_t round = 0; round < 40; ++round) {
    WriteRound(machine, round);
    machine.RunAll();
    for (const std::string& name : Hints(machine)) earlier.emplace(name, Bytes(machine, name));
  }
  const std::string contents = Contents(machine);
  machine.KillProcess();
  for (const auto& [name, bytes] : earlier) {
    if (machine.disk().DurableSize(name).ok()) Replace(machine, name, bytes);
  }
  ASSERT_TRUE(machine.Open().ok());
  EXPECT_EQ(Contents(machine), contents);
}

TEST(Hint, OfASlotThatIsGoneIsRemoved) {
  std::unique_ptr<Machine> machine = HintedLog();
  machine->StoreFile(HintName(77), "rubbish");
  ASSERT_TRUE(machine->Open().ok());
  for (uint32_t round = 8; round < 16; ++round) WriteRound(*machine, round);  // syncs the folder
  machine->RunAll();
  machine->Crash();
  for (const std::string& name : Hints(*machine)) {
    EXPECT_TRUE(machine->disk().DurableSize(SlotName(*ParseHintName(name))).ok()) << name;
  }
}

TEST(HintHeader, ComesBackAndEveryFlippedBitIsSeen) {
  HintHeader header{LogMark(1),
                    2,
                    SegmentNumber(3),
                    Sequence(4),
                    Sequence(5),
                    Incarnation(6),
                    Incarnation(7),
                    8,
                    9,
                    SegmentNumber(10),
                    Incarnation(11),
                    12,
                    13};
  std::string bytes = EncodeHintHeader(header);
  EXPECT_EQ(DecodeHintHeader(bytes), header);
  for (size_t bit = 0; bit < bytes.size() * 8; ++bit) {
    std::string flipped = bytes;
    flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << bit % 8));
    EXPECT_FALSE(DecodeHintHeader(flipped).has_value()) << bit;
  }
}

}  // namespace
}  // namespace paxosstore::storage
