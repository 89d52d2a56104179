// The pieces of a copy come from donors at versions of their own, while the object goes on
// changing. Whatever their order, what the copy says is the state of an entry is the state of that
// entry.
#include "core/replica/objects/element_copy.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gtest/gtest.h"
#include "rapidcheck/gtest.h"

namespace paxosstore {
namespace {

using Elements = std::map<std::string, std::string>;

// The object's states at all entries so far, and who of the donors is where.
class CopiedObject {
 public:
  CopiedObject() : states_(1), effects_(1) {}

  EntryId newest() const { return EntryId(states_.size() - 1); }
  const Elements& At(EntryId entry) const { return states_[entry.value()]; }

  void Change(const std::string& name, const std::optional<std::string>& value) {
    Elements next = states_.back();
    if (value.has_value()) {
      next[name] = *value;
    } else {
      next.erase(name);
    }
    states_.push_back(std::move(next));
    const auto kind = value.has_value() ? ElementOp::Kind::kPut : ElementOp::Kind::kDelete;
    effects_.push_back({false, {{kind, name, value.value_or("")}}});
  }

  // What a donor answers whose log still has the entries from `kept` on. Nothing if that is of no
  // use.
  std::optional<ElementsReply> Entries(const ElementsQuery& query, EntryId at, EntryId kept) const {
    if (!query.after.empty() || at < query.at_least || at <= query.since) return std::nullopt;
    if (query.since.Next() < kept) return std::nullopt;
    ElementsReply reply;
    reply.since = query.since;
    for (EntryId e = query.since.Next(); e <= at; e = e.Next()) {
      auto value = std::make_shared<Value>();
      value->elements = e == EntryId(1) ? Value::Elements::kAll : Value::Elements::kChanged;
      value->effects = Encode(effects_[e.value()]);
      reply.entries.push_back({e, std::move(value)});
    }
    return reply;
  }

  // What a donor that has applied `at` answers; changes before `known` are forgotten.
  ElementsReply Answer(const ElementsQuery& query, EntryId at, EntryId known, size_t pieces) const {
    ElementsReply reply;
    reply.since = query.since;
    reply.after = query.after;
    if (at < query.at_least || at < query.since) return reply;
    reply.image = query.since != EntryId() && query.since < known;
    const EntryId since = reply.image ? EntryId() : query.since;
    const std::string after = reply.image ? "" : query.after;
    reply.version = at;
    reply.finished = true;
    for (const auto& [name, value] : ChangedBetween(since, at)) {
      if (name <= after) continue;
      if (reply.changes.size() == pieces) {
        reply.finished = false;
        break;
      }
      reply.changes.push_back({name, value});
    }
    return reply;
  }

 private:
  std::map<std::string, std::optional<std::string>> ChangedBetween(EntryId since,
                                                                   EntryId at) const {
    std::map<std::string, std::optional<std::string>> changed;
    for (const auto& [name, value] : At(at)) {
      if (since == EntryId()) changed[name] = value;
    }
    for (EntryId e = since.Next(); since != EntryId() && e <= at; e = e.Next()) {
      for (const auto& [name, value] : At(e)) {
        const auto before = At(e.Previous()).find(name);
        if (before == At(e.Previous()).end() || before->second != value) changed[name];
      }
      for (const auto& [name, value] : At(e.Previous())) {
        if (At(e).count(name) == 0) changed[name];
      }
    }
    for (auto& [name, value] : changed) {
      const auto now = At(at).find(name);
      value = now == At(at).end() ? std::nullopt : std::optional<std::string>(now->second);
    }
    return changed;
  }

  std::vector<Elements> states_;
  std::vector<ElementBatch> effects_;  // of each entry
};

// What the asker's engine does.
struct Engine {
  Elements elements;
  EntryId applied;
  Elements imported;
  std::string progress;

  void Do(const ElementCopy::Step& step) {
    using Kind = ElementCopy::Step::Kind;
    if (step.kind == Kind::kNothing || step.kind == Kind::kMore) return;
    Elements& target = step.kind == Kind::kApply ? elements : imported;
    if (step.batch.clear) target.clear();
    for (const ElementOp& op : step.batch.ops) {
      if (op.kind == ElementOp::Kind::kPut) {
        target[op.name] = op.value;
      } else {
        target.erase(op.name);
      }
    }
    if (step.kind == Kind::kImport) {
      progress = step.progress;
      return;
    }
    RC_ASSERT(step.entry > applied);
    applied = step.entry;
    if (step.kind == Kind::kApply) return;
    elements = std::exchange(imported, {});
    progress.clear();
  }
};

std::string Name() { return std::string(1, static_cast<char>('a' + *rc::gen::inRange(0, 8))); }

void ChangeSome(CopiedObject& object, int most) {
  for (int n = *rc::gen::inRange(0, most + 1); n > 0; --n) {
    const bool put = *rc::gen::inRange(0, 3) > 0;
    object.Change(Name(),
                  put ? std::optional(std::to_string(object.newest().value())) : std::nullopt);
  }
}

EntryId SomeEntry(EntryId from, EntryId to) {
  return EntryId(*rc::gen::inRange(from.value(), to.value() + 1));
}

// One answer of some donor, at least as far as `least`, and what it makes of the engine.
void Step(CopiedObject& object, Engine& engine, ElementCopy& copy, EntryId least) {
  const bool falls_back = *rc::gen::inRange(0, 5) == 4;
  const ElementsQuery query =
      falls_back ? copy.FallbackQuery().value_or(copy.Query()) : copy.Query();
  const EntryId at = SomeEntry(least, object.newest());
  const EntryId known = SomeEntry(EntryId(), EntryId(at.value() / 2));
  std::optional<ElementsReply> reply;
  if (*rc::gen::inRange(0, 4) == 0) reply = object.Entries(query, at, SomeEntry(EntryId(1), at));
  if (!reply.has_value()) {
    reply = object.Answer(query, at, known, *rc::gen::inRange<size_t>(1, 6));
  }
  engine.Do(copy.Receive(*reply));
}

RC_GTEST_PROP(ElementCopy, WhatItAppliesIsTheStateOfTheEntry, ()) {
  CopiedObject object;
  object.Change("a", "1");
  ChangeSome(object, 30);
  Engine engine;
  if (*rc::gen::arbitrary<bool>()) {  // not empty, but behind
    engine.applied = SomeEntry(EntryId(1), object.newest());
    engine.elements = object.At(engine.applied);
  }
  const EntryId goal = object.newest().Next();
  object.Change("z", "goal");
  const uint64_t gathered_max = *rc::gen::element<uint64_t>(4, ElementCopy::kGatheredMax.value());
  const auto resume = [&] { return ElementCopy(engine.applied, engine.progress, gathered_max); };
  ElementCopy copy = resume();
  for (int turn = 0; engine.applied < goal; ++turn) {
    RC_ASSERT(turn < 2000);
    // In the end the object comes to rest, and all donors are up to date.
    const bool calm = turn > 60;
    if (!calm) ChangeSome(object, 2);
    const EntryId before = engine.applied;
    Step(object, engine, copy, calm ? object.newest() : EntryId(1));
    if (engine.applied != before) {
      RC_ASSERT(engine.elements == object.At(engine.applied));
      copy = resume();
    }
    // A crash of the asker: what its engine holds is all that is left.
    if (!calm && *rc::gen::inRange(0, 10) == 0) copy = resume();
  }
}

RC_GTEST_PROP(ElementCopy, LateAndRepeatedAnswersAreHarmless, ()) {
  CopiedObject object;
  for (int i = 0; i < 20; ++i) object.Change(Name(), std::to_string(i));
  Engine engine;
  ElementCopy copy({}, {});
  std::vector<ElementsReply> said;
  for (int turn = 0; turn < 200 && engine.applied == EntryId(); ++turn) {
    ChangeSome(object, 1);
    said.push_back(object.Answer(copy.Query(), object.newest(), EntryId(), 2));
    const ElementsReply reply = said[*rc::gen::inRange<size_t>(0, said.size())];
    engine.Do(copy.Receive(reply));
  }
  if (engine.applied != EntryId()) RC_ASSERT(engine.elements == object.At(engine.applied));
}

ElementsReply Entries(EntryId since, std::vector<std::pair<uint64_t, Value>> entries) {
  ElementsReply reply;
  reply.since = since;
  for (auto& [entry, value] : entries) {
    reply.entries.push_back({EntryId(entry), std::make_shared<const Value>(std::move(value))});
  }
  return reply;
}

Value Puts(const std::string& name, const std::string& value, Value::Elements elements) {
  Value v;
  v.elements = elements;
  v.effects = Encode(ElementBatch{false, {{ElementOp::Kind::kPut, name, value}}});
  return v;
}

TEST(ElementCopy, EntriesAreAppliedTogether) {
  ElementCopy copy(EntryId(4), {});
  const auto step =
      copy.Receive(Entries(EntryId(4), {{5, Puts("a", "1", Value::Elements::kChanged)},
                                        {6, Puts("a", "2", Value::Elements::kChanged)}}));
  ASSERT_EQ(step.kind, ElementCopy::Step::Kind::kApply);
  EXPECT_EQ(step.entry, EntryId(6));
  EXPECT_FALSE(step.batch.clear);
  EXPECT_EQ(step.batch.ops.size(), 2u);
}

TEST(ElementCopy, AnEntryThatRestsOnNothingClears) {
  ElementCopy copy(EntryId(4), {});
  const auto step =
      copy.Receive(Entries(EntryId(4), {{9, Puts("a", "1", Value::Elements::kAll)},
                                        {10, Puts("b", "2", Value::Elements::kChanged)}}));
  ASSERT_EQ(step.kind, ElementCopy::Step::Kind::kApply);
  EXPECT_TRUE(step.batch.clear);
  EXPECT_EQ(step.batch.ops.size(), 2u);
}

TEST(ElementCopy, EntriesRestOnTheChangesThatCameBefore) {
  ElementCopy copy(EntryId(3), {});
  ElementsReply piece;
  piece.since = EntryId(3);
  piece.version = EntryId(4);
  piece.changes = {{"a", "4"}};
  ASSERT_EQ(copy.Receive(piece).kind, ElementCopy::Step::Kind::kMore);
  piece.after = "a";
  piece.changes.clear();
  piece.finished = true;
  ASSERT_EQ(copy.Receive(piece).kind, ElementCopy::Step::Kind::kMore);
  const auto step =
      copy.Receive(Entries(EntryId(4), {{5, Puts("b", "5", Value::Elements::kChanged)}}));
  ASSERT_EQ(step.kind, ElementCopy::Step::Kind::kApply);
  ASSERT_EQ(step.batch.ops.size(), 2u);
  EXPECT_EQ(step.batch.ops[0].name, "a");
  EXPECT_EQ(step.batch.ops[1].name, "b");
}

TEST(ElementCopy, EntriesThatAnswerAnotherQuestionAreLeft) {
  ElementCopy copy(EntryId(4), {});
  const auto step =
      copy.Receive(Entries(EntryId(3), {{4, Puts("a", "1", Value::Elements::kChanged)}}));
  EXPECT_EQ(step.kind, ElementCopy::Step::Kind::kNothing);
}

TEST(ElementCopy, WhatIsHereStaysUntilTheImageThatReplacesItIsWhole) {
  ElementCopy copy(EntryId(3), {});
  ElementsReply reply;
  reply.since = EntryId(3);
  reply.version = EntryId(9);
  reply.image = true;
  ASSERT_EQ(copy.Receive(reply).kind, ElementCopy::Step::Kind::kMore);
  ASSERT_EQ(copy.Query().since, EntryId(0));
  reply.since = EntryId(0);
  reply.image = false;
  reply.changes = {{"a", "9"}};
  reply.finished = true;
  const auto step = copy.Receive(reply);
  ASSERT_EQ(step.kind, ElementCopy::Step::Kind::kApply);
  EXPECT_EQ(step.entry, EntryId(9));
  EXPECT_TRUE(step.batch.clear);
  EXPECT_EQ(step.batch.ops.size(), 1u);
}

TEST(ElementCopy, EntriesThatLeadToWhatIsHereAreOfNoUse) {
  ElementCopy copy(EntryId(3), {});
  ElementsReply image;
  image.since = EntryId(3);
  image.version = EntryId(9);
  image.image = true;
  ASSERT_EQ(copy.Receive(image).kind, ElementCopy::Step::Kind::kMore);
  const auto step = copy.Receive(Entries(EntryId(0), {{3, Puts("a", "1", Value::Elements::kAll)}}));
  EXPECT_EQ(step.kind, ElementCopy::Step::Kind::kNothing);
}

TEST(ElementCopy, AProgressNoteThatCannotBeReadStartsAnew) {
  ElementCopy copy(EntryId(), "\x01\x02");
  EXPECT_EQ(copy.Query().since, EntryId());
  EXPECT_TRUE(copy.Query().after.empty());
  EXPECT_TRUE(copy.RestsOn(EntryId(), "\x01\x02"));
}

TEST(ElementCopy, KnowsWhatItRestsOnPieceByPiece) {
  ElementCopy copy(EntryId(), {});
  EXPECT_TRUE(copy.RestsOn(EntryId(), ""));
  ElementsReply reply;
  reply.version = EntryId(5);
  reply.changes = {{"a", "1"}};
  const auto step = copy.Receive(reply);
  ASSERT_EQ(step.kind, ElementCopy::Step::Kind::kImport);
  EXPECT_TRUE(copy.RestsOn(EntryId(), step.progress));
  EXPECT_FALSE(copy.RestsOn(EntryId(), "")) << "given up meanwhile";
  EXPECT_FALSE(ElementCopy(EntryId(4), {}).RestsOn(EntryId(), ""));
}

}  // namespace
}  // namespace paxosstore
