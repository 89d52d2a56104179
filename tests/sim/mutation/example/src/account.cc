// The code whose mutants mutation_test.py expects to be killed, to survive or to be unreached.
#include <src/limit.h>

int withdrawals = 0;
static void Count() { ++withdrawals; }

int Withdraw(int balance, int amount) {
  if (amount == -1 || Exceeds(amount, balance)) return balance;
  Count();
  return balance - amount;
}

// The mutant of this comparison does not compile, because the operands cannot be swapped.
struct Limit {
  bool operator<(int) const { return false; }
};
bool IsAboveLimit(int amount) { return Limit() < amount; }
