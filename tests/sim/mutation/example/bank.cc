// The tests of a small project that uses the installed library.
#include <paxsim/test.h>

extern int withdrawals;
int Withdraw(int balance, int amount);
extern "C" int Digits(const int* number);

PAXSIM_TEST(Bank, Balance, {.thorough = true}) {
  sim.Nodes(1, [](paxsim::Node&) {});
  const int amount = static_cast<int>(sim.seed());
  EXPECT_EQ(Withdraw(5, amount), amount <= 5 ? 5 - amount : 5);
  EXPECT_EQ(Digits(&amount), 1);
  EXPECT_EQ(Digits(nullptr), 0);
  if (amount == 7) EXPECT_EQ(Withdraw(5, -1), 0) << "This seed fails without a mutant.";
  sim.Run();
}

PAXSIM_TEST(Bank, Count, {.thorough = true}) {
  sim.Nodes(1, [](paxsim::Node&) {});
  Withdraw(5, 1);
  EXPECT_EQ(withdrawals, 1);
  sim.Run();
}
