// Uses the macros of paxsim/check.h in C.
#include <paxsim/check.h>

int Step(int count) {
  PAXSIM_ASSERT(count >= 0);
  PAXSIM_COUNT("steps", 1);
  if (count == 1) PAXSIM_SOMETIMES("one step");
  if (count == 2) PAXSIM_SOMETIMES("two steps");
  PAXSIM_LOG("takes %d steps", count);
  return PAXSIM_BUGGIFY("skip a step");
}
