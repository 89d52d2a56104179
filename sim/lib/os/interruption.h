// Lets Ctrl-C and SIGTERM end long work cleanly, while an InterruptionGuard exists.
#ifndef PAXOSSTORE_SIM_LIB_OS_INTERRUPTION_H_
#define PAXOSSTORE_SIM_LIB_OS_INTERRUPTION_H_

#include <csignal>

namespace paxosstore::paxsim {

namespace interruption {
inline volatile std::sig_atomic_t signal_seen = 0;
}

inline bool Interrupted() { return interruption::signal_seen != 0; }

class InterruptionGuard {
 public:
  InterruptionGuard()
      : interrupt_(std::signal(SIGINT, &See)), terminate_(std::signal(SIGTERM, &See)) {}
  ~InterruptionGuard() {
    std::signal(SIGINT, interrupt_);
    std::signal(SIGTERM, terminate_);
  }
  InterruptionGuard(const InterruptionGuard&) = delete;
  InterruptionGuard& operator=(const InterruptionGuard&) = delete;

 private:
  using Handler = void (*)(int);
  static void See(int signal) { interruption::signal_seen = signal; }

  const Handler interrupt_, terminate_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_LIB_OS_INTERRUPTION_H_
