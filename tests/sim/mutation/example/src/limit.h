// A header with a mutant. The build precompiles it.
#ifndef PAXOSSTORE_TESTS_SIM_MUTATION_EXAMPLE_SRC_LIMIT_H_
#define PAXOSSTORE_TESTS_SIM_MUTATION_EXAMPLE_SRC_LIMIT_H_

constexpr bool Exceeds(int amount, int limit) { return amount > limit; }
static_assert(Exceeds(2, 1));

#endif  // PAXOSSTORE_TESTS_SIM_MUTATION_EXAMPLE_SRC_LIMIT_H_
