// The mutexes, read-write locks and condition variables of the C library, for fibers.
//
// A simulated process never changes the real object. Its locks are entries in a table, so a fiber
// can block while it holds one, and a crash releases them all, even those in global variables.
#include <link.h>
#include <paxsim/detail/guard.h>
#include <pthread.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <span>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/clocks.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

// One acquisition of a lock. A recursive or shared lock may have several.
struct Hold {
  const void* lock;
  const void* life;
  const void* fiber;
  uint32_t node;
  bool shared;
};

// Allocators take locks too, so the table must not allocate.
constinit std::array<Hold, 4096> hold_slots = {};
constinit size_t hold_count = 0;

std::span<Hold> Holds() { return {hold_slots.data(), hold_count}; }

// Returns the caller's own hold of `lock`, or null.
Hold* OwnHold(const Process& process, const void* lock) {
  for (Hold& hold : Holds()) {
    if (hold.lock == lock && hold.life == process.life_id() && hold.fiber == process.fiber_id())
      return &hold;
  }
  return nullptr;
}

void AddHold(const Process& process, const void* lock, bool shared) {
  Hold* const first = hold_slots.data();
  Hold* const end = std::remove_if(first, first + hold_count, [&process](const Hold& hold) {
    return hold.node == process.id().value() && hold.life != process.life_id();
  });
  hold_count = static_cast<size_t>(end - first);
  if (hold_count == hold_slots.size())
    Refuse("holding more than 4096 locks", "is an unlock missing?");
  hold_slots[hold_count++] = {lock, process.life_id(), process.fiber_id(), process.id().value(),
                              shared};
}

// Returns true if `code` lies in the shared library of an allocator or of the C++ runtime.
bool IsInRuntime(void* code) {
  const auto holds_code = [](dl_phdr_info* library, size_t, void* address) -> int {
    constexpr const char* kRuntimes[] = {"malloc.so", "/libtcmalloc", "/libstdc++", "/libgcc_s",
                                         "san.so"};
    const uintptr_t offset = reinterpret_cast<uintptr_t>(address) - library->dlpi_addr;
    const auto has_offset = [&](const auto& part) { return offset - part.p_vaddr < part.p_memsz; };
    const auto is_in_name = [&](const char* text) { return std::strstr(library->dlpi_name, text); };
    return std::any_of(library->dlpi_phdr, library->dlpi_phdr + library->dlpi_phnum, has_offset) &&
           std::ranges::any_of(kRuntimes, is_in_name);
  };
  return dl_iterate_phdr(holds_code, code) != 0;
}

// Lets other fibers run at a lock or an unlock that the code at `caller` has asked for. The runtime
// is left out, because it also takes locks for the simulator.
void MaybePreemptAt(void* caller) {
  if (Caller() == nullptr || !Caller()->simulation().thorough() || IsInRuntime(caller)) return;
  const int old_errno = errno;
  Caller()->MaybePreempt();
  errno = old_errno;
}

// Takes `lock`, and returns false if it is not free within `timeout`.
bool Acquire(Process& process, const void* lock, bool shared, Duration timeout) {
  const auto is_free = [&] {
    return std::ranges::none_of(Holds(), [&](const Hold& hold) {
      return hold.lock == lock && hold.life == process.life_id() && !(shared && hold.shared);
    });
  };
  if (!is_free()) {
    const int old_errno = errno;
    const bool freed = timeout.ns > 0 && process.WaitUntil(is_free, timeout);
    errno = old_errno;
    if (!freed) return false;
  }
  AddHold(process, lock, shared);
  return true;
}

// Returns false if the caller does not hold `lock`.
bool Release(const void* lock) {
  Hold* const hold = Caller() == nullptr ? nullptr : OwnHold(*Caller(), lock);
  if (hold != nullptr) *hold = hold_slots[--hold_count];
  return hold != nullptr;
}

int TypeOf(const pthread_mutex_t* mutex) { return mutex->__data.__kind & 3; }

// Returns 0, or `busy` after `timeout`.
int LockMutex(pthread_mutex_t* mutex, Duration timeout, int busy) {
  Process& process = *Caller();
  if (OwnHold(process, mutex) != nullptr) {
    if (TypeOf(mutex) == PTHREAD_MUTEX_RECURSIVE) return AddHold(process, mutex, false), 0;
    if (TypeOf(mutex) == PTHREAD_MUTEX_ERRORCHECK && busy != EBUSY) return EDEADLK;
    if (timeout == kForever) Die("deadlock", "a fiber locks a mutex that it already holds");
  }
  return Acquire(process, mutex, false, timeout) ? 0 : busy;
}

int LockRw(pthread_rwlock_t* lock, bool shared, Duration timeout, int busy) {
  const Hold* const own = OwnHold(*Caller(), lock);
  if (own != nullptr && !own->shared && busy != EBUSY) return EDEADLK;
  return Acquire(*Caller(), lock, shared, timeout) ? 0 : busy;
}

// The fibers of one life that wait for a condition variable, the longest waiting first.
struct Waiter {
  const pthread_cond_t* condition;
  bool signalled = false;
};
using Waiters = std::vector<Waiter*>;

int WaitForSignal(pthread_cond_t* condition, pthread_mutex_t* mutex, Duration timeout) {
  Process& process = *Caller();
  if (!Release(mutex)) return EPERM;
  const int old_errno = errno;
  Waiter waiter{condition};
  StateOf<Waiters>(process).push_back(&waiter);
  // Time must pass even in a loop that waits for a deadline in the past.
  process.WaitUntil([&waiter] { return waiter.signalled; }, std::max(timeout, Microseconds(1)));
  std::erase(StateOf<Waiters>(process), &waiter);
  LockMutex(mutex, kForever, 0);
  errno = old_errno;
  return waiter.signalled ? 0 : ETIMEDOUT;
}

int SignalWaiters(const pthread_cond_t* condition, bool all) {
  const Waiters* const waiters = Caller()->Find<Waiters>();
  if (waiters == nullptr) return 0;
  Waiter* chosen = nullptr;
  uint64_t count = 0;
  for (Waiter* const waiter : *waiters) {
    if (waiter->condition != condition || waiter->signalled) continue;
    waiter->signalled = all;
    // POSIX does not say which waiter a signal wakes, so each has the same chance.
    if (++count == 1 || (!all && Caller()->simulation().thorough() &&
                         Caller()->Draw(kFiberSwitch).Chance({1, count})))
      chosen = waiter;
  }
  if (chosen != nullptr) chosen->signalled = true;
  return 0;
}

}  // namespace

LIBC(int, pthread_mutex_lock, pthread_mutex_t* mutex) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_mutex_lock)(mutex) : LockMutex(mutex, kForever, 0);
}

LIBC(int, pthread_mutex_trylock, pthread_mutex_t* mutex) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_mutex_trylock)(mutex) : LockMutex(mutex, {}, EBUSY);
}

LIBC(int, pthread_mutex_clocklock, pthread_mutex_t* mutex, clockid_t clock, const timespec* end) {
  MaybePreemptAt(__builtin_return_address(0));
  if (Caller() == nullptr) return REAL(pthread_mutex_clocklock)(mutex, clock, end);
  return LockMutex(mutex, TimeUntil(*Caller(), clock, *end), ETIMEDOUT);
}

LIBC(int, pthread_mutex_timedlock, pthread_mutex_t* mutex, const timespec* end) {
  if (Caller() == nullptr) return REAL(pthread_mutex_timedlock)(mutex, end);
  return paxsim_pthread_mutex_clocklock(mutex, CLOCK_REALTIME, end);
}

LIBC(int, pthread_mutex_unlock, pthread_mutex_t* mutex) {
  if (Caller() == nullptr) return REAL(pthread_mutex_unlock)(mutex);
  if (Release(mutex)) return MaybePreemptAt(__builtin_return_address(0)), 0;
  if (TypeOf(mutex) == PTHREAD_MUTEX_RECURSIVE || TypeOf(mutex) == PTHREAD_MUTEX_ERRORCHECK)
    return EPERM;
  Die("misuse", "a fiber unlocks a mutex that it does not hold");
}

LIBC(int, pthread_rwlock_rdlock, pthread_rwlock_t* lock) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_rwlock_rdlock)(lock) : LockRw(lock, true, kForever, 0);
}

LIBC(int, pthread_rwlock_wrlock, pthread_rwlock_t* lock) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_rwlock_wrlock)(lock) : LockRw(lock, false, kForever, 0);
}

LIBC(int, pthread_rwlock_tryrdlock, pthread_rwlock_t* lock) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_rwlock_tryrdlock)(lock) : LockRw(lock, true, {}, EBUSY);
}

LIBC(int, pthread_rwlock_trywrlock, pthread_rwlock_t* lock) {
  MaybePreemptAt(__builtin_return_address(0));
  return Caller() == nullptr ? REAL(pthread_rwlock_trywrlock)(lock)
                             : LockRw(lock, false, {}, EBUSY);
}

LIBC(int, pthread_rwlock_unlock, pthread_rwlock_t* lock) {
  if (Caller() == nullptr) return REAL(pthread_rwlock_unlock)(lock);
  if (Release(lock)) return MaybePreemptAt(__builtin_return_address(0)), 0;
  return EPERM;
}

LIBC(int, pthread_cond_wait, pthread_cond_t* condition, pthread_mutex_t* mutex) {
  if (Caller() == nullptr) return REAL(pthread_cond_wait)(condition, mutex);
  return WaitForSignal(condition, mutex, kForever);
}

LIBC(int, pthread_cond_clockwait, pthread_cond_t* condition, pthread_mutex_t* mutex,
     clockid_t clock, const timespec* end) {
  if (Caller() == nullptr) return REAL(pthread_cond_clockwait)(condition, mutex, clock, end);
  return WaitForSignal(condition, mutex, TimeUntil(*Caller(), clock, *end));
}

LIBC(int, pthread_cond_timedwait, pthread_cond_t* condition, pthread_mutex_t* mutex,
     const timespec* end) {
  if (Caller() == nullptr) return REAL(pthread_cond_timedwait)(condition, mutex, end);
  // glibc keeps the result of pthread_condattr_setclock in this bit.
  const clockid_t clock = (condition->__data.__wrefs & 2) != 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
  return paxsim_pthread_cond_clockwait(condition, mutex, clock, end);
}

LIBC(int, pthread_cond_signal, pthread_cond_t* condition) {
  return Caller() == nullptr ? REAL(pthread_cond_signal)(condition)
                             : SignalWaiters(condition, false);
}

LIBC(int, pthread_cond_broadcast, pthread_cond_t* condition) {
  return Caller() == nullptr ? REAL(pthread_cond_broadcast)(condition)
                             : SignalWaiters(condition, true);
}

}  // namespace paxsim::posix
