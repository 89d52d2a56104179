// The macros that an instrumented source uses, in C and in C++. Each mutant has a variable, which
// is 0 unless the mutant is switched on or being counted. So an idle mutant costs one comparison.
#ifndef PAXOSSTORE_SIM_LIB_MUTATION_SWITCH_H_
#define PAXOSSTORE_SIM_LIB_MUTATION_SWITCH_H_

// Returns true if the mutant is switched on. The code asks only when the mutant would change a
// value or drop a call, so each call means that the run reaches the mutant.
#define PAXSIM_MUTATED(mutant) (PAXSIM_WATCHED(mutant) && paxsim_reach_mutant(&mutant))

// Compares `left` and `right`. The mutant inverts the result if they are equal, which is when
// swapping them makes no difference. So the operands need no other operator.
#define PAXSIM_COMPARE(mutant, left, op, right)                                                   \
  ((left op right) ? !(PAXSIM_WATCHED(mutant) && (right op left) && paxsim_reach_mutant(&mutant)) \
                   : PAXSIM_WATCHED(mutant) && !(right op left) && paxsim_reach_mutant(&mutant))

#ifdef __cplusplus

extern "C" __attribute__((cold)) int paxsim_reach_mutant(unsigned* mutant) noexcept;
#define PAXSIM_WATCHED(mutant) (!__builtin_is_constant_evaluated() && __builtin_expect(mutant, 0))

// The second function exists because the result of <=> can be compared only with a literal 0.
#define PAXSIM_DEFINE_SHIFT(name, op)                                                      \
  template <class Right>                                                                   \
  [[gnu::always_inline]] constexpr bool name(unsigned& mutant, const Right& right) const { \
    return PAXSIM_COMPARE(mutant, left, op, right);                                        \
  }                                                                                        \
  [[gnu::always_inline]] constexpr bool name##Zero(unsigned& mutant, int) const {          \
    return PAXSIM_COMPARE(mutant, left, op, 0);                                            \
  }

// The left operand is the object of the call, so that it is evaluated before the right one.
extern "C++" template <class Left>
struct PaxsimOperand {
  const Left& left;
  PAXSIM_DEFINE_SHIFT(Less, <)
  PAXSIM_DEFINE_SHIFT(AtMost, <=)
  PAXSIM_DEFINE_SHIFT(Greater, >)
  PAXSIM_DEFINE_SHIFT(AtLeast, >=)
};
extern "C++" template <class Left>
[[gnu::always_inline]] constexpr PaxsimOperand<Left> PaxsimLeft(const Left& left) {
  return {left};
}
#define PAXSIM_SHIFTED(mutant, name, op, left, right) ::PaxsimLeft(left).name(mutant, right)

#else

__attribute__((cold)) int paxsim_reach_mutant(unsigned* mutant);
#define PAXSIM_WATCHED(mutant) __builtin_expect(mutant, 0)

// Adding 0 gives a bit-field a type that a variable can have.
#define PAXSIM_SHIFTED(mutant, name, op, left, right)      \
  __extension__({                                          \
    __auto_type paxsim_left = left + 0;                    \
    __auto_type paxsim_right = right + 0;                  \
    PAXSIM_COMPARE(mutant, paxsim_left, op, paxsim_right); \
  })

#endif

#endif  // PAXOSSTORE_SIM_LIB_MUTATION_SWITCH_H_
