// The plain model of collections, compared with the real one over random sequences; and the real
// one with an engine beneath, whose elements each command finds as the ones before left them, with
// the keys in the head or as elements.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <string>
#include <variant>
#include <vector>

#include "core/model/element_name.h"
#include "core/model/key_table.h"
#include "core/model/keyspace.h"
#include "tests/core/elements/map_view.h"
#include "tests/core/model/naive_collections.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

// Whatever the size is that a case is to have.
int Below(int bound) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, bound)); }

template <typename T = std::string>
T One(const std::vector<T>& of) {
  return *rc::gen::elementOf(of);
}
std::string Key() { return One({"{o}a", "{o}b", "{o}c"}); }
std::string Field() { return One({"", "f", "g", std::string(1, '\0'), "\xff"}); }
std::string Value() { return One({"", "v", "7", "-12", "007"}); }
std::string A() { return One({"", "x", std::string("x\0", 2), "xy", "\xc3\xbc"}); }
std::string B() { return One({"-9223372036854775808", "-1", "0", "256", "9223372036854775807"}); }

Argv AnyHashCommand() {
  switch (Below(8)) {
    case 0:
      return {"HSET", Key(), Field(), Value(), Field(), Value()};
    case 1:
      return {"HDEL", Key(), Field(), Field()};
    case 2:
      return {"HGET", Key(), Field()};
    case 3:
      return {"HSETNX", Key(), Field(), Value()};
    case 4:
      return {"HINCRBY", Key(), Field(), One({"-3", "1", "40"})};
    case 5:
      return {"HLEN", Key()};
    case 6:
      return {"HGETALL", Key()};
    default:
      return {"HSET", Key(), Field(), Value()};
  }
}

std::string Index() { return One({"-100", "-3", "-2", "-1", "0", "1", "2", "5", "100"}); }

Argv AnyListCommand() {
  const std::string key = Key();
  switch (Below(12)) {
    case 0:
      return {"LPUSH", key, Value(), Value()};
    case 1:
      return {"RPUSH", key, Value(), Value(), Value()};
    case 2:
      return {"RPUSH", key, Value()};
    case 3:
      return {One({"LPOP", "RPOP"}), key, One({"0", "1", "2"})};
    case 4:
      return {"LRANGE", key, Index(), Index()};
    case 5:
      return {"LINDEX", key, Index()};
    case 6:
      return {"LSET", key, Index(), Value()};
    case 7:
      return {"LTRIM", key, Index(), Index()};
    case 8:
    case 9:
      return {"LINSERT", key, One({"BEFORE", "AFTER"}), Value(), Value()};
    case 10:
      return {"LREM", key, One({"-2", "-1", "0", "1"}), Value()};
    default:
      return {"LLEN", key};
  }
}

Argv AnySetCommand() {
  switch (Below(10)) {
    case 0:
    case 1:
      return {"SADD", Key(), Value(), Value()};
    case 2:
      return {"SADD", Key(), Field()};
    case 3:
      return {"SREM", Key(), Value(), Field()};
    case 4:
      return {One({"SCARD", "SMEMBERS"}), Key()};
    case 5:
      return {"SISMEMBER", Key(), Value()};
    case 6:
      return {"SMOVE", Key(), Key(), Value()};
    case 7:
      return {One({"SINTER", "SUNION", "SDIFF"}), Key(), Key()};
    case 8:
      return {One({"SINTERSTORE", "SUNIONSTORE", "SDIFFSTORE"}), Key(), Key(), Key()};
    default:
      return {"SPOP", Key(), "100"};
  }
}

Argv AnySortedSetCommand() {
  const auto score = [] { return One({"-inf", "-1", "0", "1.5", "2", "inf"}); };
  const auto bound = [&] { return One({"", "("}) + score(); };
  switch (Below(10)) {
    case 0:
    case 1:
      return {"ZADD", Key(), score(), Value(), score(), Value()};
    case 2:
      return {"ZADD", Key(), One({"NX", "XX", "GT", "LT"}), score(), Value()};
    case 3:
      return {"ZREM", Key(), Value(), Field()};
    case 4:
      return {"ZRANGE", Key(), Index(), Index()};
    case 5:
      return {"ZRANGE", Key(), bound(), bound(), "BYSCORE"};
    case 6:
      return {"ZCOUNT", Key(), bound(), bound()};
    case 7:
      return {One({"ZRANK", "ZSCORE"}), Key(), Value()};
    case 8:
      return {"ZREMRANGEBYSCORE", Key(), bound(), bound()};
    default:
      return {"ZCARD", Key()};
  }
}

Argv AnyTableCommand() {
  const std::string key = Key();
  switch (Below(10)) {
    case 0:
    case 1:
    case 2:
      return {"TABLE.CREATE", key, "a", "TEXT", "KEY", "b", "INT64", "KEY", "c", "TEXT"};
    case 3:
      return {"TABLE.UPSERT", key, "a", A(), "b", B(), "c", A()};
    case 4:
      return {"TABLE.UPSERT", key, "a", A(), "b", B()};
    case 5:
      return {"TABLE.UPSERT", key, "a", A(), "b", B(), "NULL", "c"};
    case 6:
      return {"TABLE.DELETE", key, A(), B()};
    case 7:
      return {"TABLE.GET", key, A(), B()};
    case 8:
      return {"TABLE.COUNT", key};
    default:
      Argv argv = {"TABLE.SCAN", key, One({"FROM", "AFTER"}), A(), B(), "TO", A(), B()};
      if (*rc::gen::arbitrary<bool>()) argv.push_back("REVERSE");
      argv.push_back("LIMIT");
      argv.push_back(One({"1", "2", "100"}));
      return argv;
  }
}

Argv AnyCommand() {
  switch (Below(20)) {
    case 0:
      return {"DEL", Key()};
    case 1:
      return {"SET", Key(), Value()};
    case 2:
      return {"PEXPIRE", Key(), One({"1", "1000"})};
    case 3:
      return {One({"TYPE", "EXISTS", "GET"}), Key()};
    case 4:
      return {"FLUSHALL", ""};
    default:
      constexpr Argv (*kFamilies[])() = {AnyHashCommand, AnyTableCommand, AnyListCommand,
                                         AnySetCommand, AnySortedSetCommand};
      return kFamilies[Below(5)]();
  }
}

std::string Show(const std::vector<Argv>& commands) {
  std::string out;
  for (const Argv& argv : commands) {
    out += "\n";
    for (const std::string& word : argv) out += Quoted(word) + " ";
  }
  return out;
}

// "": the command has no reply of its own.
Evaluation Do(const Argv& argv, ObjectState& head, ElementOverlay& elements) {
  if (argv[0] == "FLUSHALL")
    return {Reply::Simple(""), Evaluate(ClearObject(""), head, elements).changed};
  return Evaluate(std::get<Command>(ParseCommand(argv)), head, elements);
}

// Each element belongs to a key that is there, which counts as many.
void ExpectCountsTrue(const ObjectState& head, const ElementMap& elements) {
  std::map<std::string, uint64_t> counts;
  for (const auto& [name, value] : elements) ++counts[name.substr(0, 8)];
  size_t collections = 0;
  for (const auto& [key, entry] : head.keys) {
    if (entry.elements == 0) continue;
    ++collections;
    const uint64_t found = counts[CollectionBegin(entry.collection)];
    // A sorted set has more elements than members.
    const bool sorted = entry.type == KeyType::kSortedSet;
    RC_ASSERT((sorted && found >= 2 * entry.elements) || (!sorted && found == entry.elements));
  }
  RC_ASSERT(counts.size() == collections);
  RC_ASSERT(HasElements(head) == !elements.empty());
}

WholeState Whole(const ObjectState& head, const ElementMap& engine) {
  WholeState whole{.head = head, .elements = ElementOverlay()};
  for (const auto& [name, value] : engine) whole.elements.Put(name, value);
  return whole;
}

// An object as a store keeps it: from the second key on, the keys are elements.
struct StoredObject {
  ObjectState head;
  ElementMap engine;

  template <typename Change>
  auto Apply(Change change) {
    const MapView view(&engine);
    ElementOverlay overlay(&view);
    auto result = change(head, overlay);
    if (head.keys.size() > 1) MoveKeysToElements(head, overlay);
    ApplyTo(overlay.Batch(), engine);
    return result;
  }
  void ExpectSameAs(const WholeState& whole) const {
    RC_ASSERT(ObservableBytes(Whole(head, engine)) == ObservableBytes(whole));
    RC_ASSERT(CountKeys(head) == CountKeys(whole.head));
    RC_ASSERT(HasElements(head) == !engine.empty());
    const auto decoded = DecodeObjectState(Encode(head));
    RC_ASSERT(decoded.ok() && *decoded == head);
  }
};

// A key that was dumped and restored is the same one.
void ExpectDumpsRestore(const WholeState& whole) {
  for (const auto& [key, entry] : whole.head.keys) {
    if (entry.expires_at_ms != 0 && entry.expires_at_ms <= whole.head.stamp_ms) continue;
    WholeState copy = whole;
    const std::string bytes = RunCommand({"DUMP", key}, copy).reply.text;
    const Argv restore = {"RESTORE", key,       std::to_string(entry.expires_at_ms),
                          bytes,     "REPLACE", "ABSTTL"};
    const std::string reply = ToString(RunCommand(restore, copy).reply);
    if (reply != "OK") RC_FAIL(reply + Show({restore}));
    RC_ASSERT(ObservableBytes(copy) == ObservableBytes(whole));
  }
}

RC_GTEST_PROP(CollectionTwinProperty, AnswersAsTheTwinWithAndWithoutAnEngine, ()) {
  WholeState whole;
  whole.head.stamp_ms = 1'000'000;
  ObjectState head = whole.head;
  ElementMap engine;
  StoredObject stored;
  NaiveCollections twin;
  std::vector<Argv> done;
  const int count = 20 + Below(100);
  for (int i = 0; i < count; ++i) {
    const Argv argv = AnyCommand();
    done.push_back(argv);
    whole.head.stamp_ms += *rc::gen::element<int64_t>(0, 0, 0, 1, 500);
    head.stamp_ms = whole.head.stamp_ms;
    const std::string expected = twin.Run(argv, head.stamp_ms);

    const WholeState before = whole;
    const Evaluation result = Do(argv, whole.head, whole.elements);
    if (ToString(result.reply) != expected) {
      RC_FAIL(ToString(result.reply) + ", the twin: " + expected + Show(done));
    }
    if (!result.changed && !(whole == before)) RC_FAIL("unreported change" + Show(done));

    const MapView view(&engine);
    ElementOverlay overlay(&view);
    RC_ASSERT(Do(argv, head, overlay).reply == result.reply);
    RC_ASSERT(head == whole.head);
    ApplyTo(overlay.Batch(), engine);
    ElementMap held;
    for (const auto& [name, value] : whole.elements.changes()) held[name] = value.value();
    if (held != engine) RC_FAIL("the engine holds something else" + Show(done));
    ExpectCountsTrue(head, engine);
    const auto decoded = DecodeObjectState(Encode(head));
    RC_ASSERT(decoded.ok() && *decoded == head);

    stored.head.stamp_ms = head.stamp_ms;
    const Evaluation other = stored.Apply(
        [&](ObjectState& state, ElementOverlay& elements) { return Do(argv, state, elements); });
    if (other.reply != result.reply || other.changed != result.changed) {
      RC_FAIL(ToString(other.reply) + " with keys as elements" + Show(done));
    }
    stored.ExpectSameAs(whole);
  }
  ExpectDumpsRestore(whole);
  whole.head.stamp_ms += *rc::gen::element<int64_t>(0, 400, 1000);
  stored.head.stamp_ms = whole.head.stamp_ms;
  const auto remove_expired = [](ObjectState& state, ElementOverlay& elements) {
    return Keyspace(state, elements).RemoveExpired();
  };
  const bool expired = remove_expired(whole.head, whole.elements);
  RC_ASSERT(stored.Apply(remove_expired) == expired);
  stored.ExpectSameAs(whole);
}

// Whatever read fails: no crash, and the overlay says so.
RC_GTEST_PROP(CollectionTwinProperty, AFailedReadEndsInAStatus, ()) {
  ObjectState head;
  ElementMap engine;
  for (int i = Below(30); i > 0; --i) {
    const MapView view(&engine);
    ElementOverlay overlay(&view);
    Do(AnyCommand(), head, overlay);
    ApplyTo(overlay.Batch(), engine);
  }
  const Argv argv = AnyCommand();
  const MapView sound(&engine);
  ObjectState expected_head = head;
  ElementOverlay expected(&sound);
  const Evaluation result = Do(argv, expected_head, expected);
  const MapView failing(&engine, static_cast<uint64_t>(Below(4)));
  ElementOverlay overlay(&failing);
  const Evaluation other = Do(argv, head, overlay);
  if (!overlay.status().ok()) return;
  RC_ASSERT(other.reply == result.reply);
  RC_ASSERT(head == expected_head);
  RC_ASSERT(overlay.Batch() == expected.Batch());
}

RC_GTEST_PROP(CollectionTwinProperty, ObservableBytesAreEqualWhereEveryAnswerIs, ()) {
  WholeState one, other;
  const int count = Below(20);
  for (int i = 0; i < count; ++i) {
    const Argv argv = AnyCommand();
    // The other one has made and lost a collection more each time.
    Do({"HSET", "{o}z", "f", "v"}, other.head, other.elements);
    Do({"DEL", "{o}z"}, other.head, other.elements);
    Do(argv, one.head, one.elements);
    Do(argv, other.head, other.elements);
  }
  RC_ASSERT(ObservableBytes(one) == ObservableBytes(other));
  WholeState changed = one;
  const Argv argv = AnyCommand();
  const bool did = Do(argv, changed.head, changed.elements).changed;
  const bool same = ObservableBytes(changed) == ObservableBytes(one);
  if (!did) RC_ASSERT(same);
  for (const std::string key : {"{o}a", "{o}b", "{o}c"}) {
    for (const Argv& read :
         {Argv{"TYPE", key}, Argv{"GET", key}, Argv{"HGETALL", key}, Argv{"LRANGE", key, "0", "-1"},
          Argv{"SMEMBERS", key}, Argv{"ZRANGE", key, "0", "-1", "WITHSCORES"},
          Argv{"TABLE.SCAN", key}, Argv{"PTTL", key}}) {
      WholeState a = one, b = changed;
      const bool alike = RunCommand(read, a).reply == RunCommand(read, b).reply;
      if (!alike) RC_ASSERT(!same);
    }
  }
}

}  // namespace
}  // namespace paxosstore::model
