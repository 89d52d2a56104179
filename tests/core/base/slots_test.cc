#include "core/base/slots.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <bitset>

namespace paxosstore {
namespace {

using Bits = std::bitset<kSlots>;

// Its ends are few, so that ranges often touch, also the first and the last slot.
SlotSet AnySet() {
  const auto end = rc::gen::element<uint32_t>(0, 1, 2, 3, 50, 51, 52, kSlots - 2, kSlots - 1);
  SlotSet set;
  for (int i = *rc::gen::inRange(0, 4); i > 0; --i) {
    const uint32_t a = *end, b = *end;
    set = set | Slots{std::min(a, b), std::max(a, b)};
  }
  return set;
}

Bits BitsOf(const SlotSet& set) {
  Bits bits;
  for (uint32_t slot = 0; slot < kSlots; ++slot) bits[slot] = set.Contains(slot);
  return bits;
}

RC_GTEST_PROP(SlotSets, AreSets, ()) {
  const SlotSet a = AnySet(), b = AnySet();
  RC_ASSERT((BitsOf(a & b) == (BitsOf(a) & BitsOf(b))));
  RC_ASSERT((BitsOf(a | b) == (BitsOf(a) | BitsOf(b))));
  RC_ASSERT((BitsOf(a - b) == (BitsOf(a) & ~BitsOf(b))));
  RC_ASSERT(a.size() == BitsOf(a).count());
  RC_ASSERT((((a - b) | (a & b)) == a));
  RC_ASSERT(a.First(3).size() == std::min(a.size(), 3u));
  RC_ASSERT((SlotSet::Parse(ToString(a)).value_or(SlotSet()) == a));
}

TEST(SlotSets, OnlySlotsAreParsed) {
  EXPECT_EQ(ToString(SlotSet::Parse("9,3-5,6").value()), "3-6,9");
  for (const char* text : {"", "1,", "5-4", "16384", "1-2-3", "-1", "a"})
    EXPECT_FALSE(SlotSet::Parse(text).has_value()) << text;
}

}  // namespace
}  // namespace paxosstore
