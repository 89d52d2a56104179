#include <paxsim/runtime/fiber.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/base/check.h"

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#include <sanitizer/common_interface_defs.h>
#endif
#ifdef __SANITIZE_THREAD__
#include <sanitizer/tsan_interface.h>
#endif

namespace paxsim {
namespace {

constexpr size_t kStackBytes = size_t{1} << 20;
// The size of the canary at the far end of the stack, which only a stack overflow overwrites.
constexpr size_t kMarkBytes = 256;
constexpr char kMark = 0x5a;

// A stack allocator that frees nothing, because FiberStack owns the memory.
struct LentStack {
  static void deallocate(boost::context::stack_context&) {}
};

}  // namespace

class FiberStack {
 public:
  explicit FiberStack(size_t size) : bytes_(new char[size]), size_(size) {
    std::fill_n(bytes_.get(), kMarkBytes, kMark);
  }

  char* begin() const { return bytes_.get(); }
  size_t size() const { return size_; }
  bool IsWhole() const {
    return std::all_of(begin(), begin() + kMarkBytes, [](char c) { return c == kMark; });
  }

 private:
  std::unique_ptr<char[]> bytes_;
  const size_t size_;
};

FiberStackPtr NewFiberStack(size_t bytes) { return std::make_shared<FiberStack>(bytes); }

class Fiber::StackSwitch {
 public:
#if defined(__SANITIZE_ADDRESS__)
  explicit StackSwitch(const FiberStack* stack) : stack_(stack) {}
  void Entering() { __sanitizer_start_switch_fiber(&outer_fake_, stack_->begin(), stack_->size()); }
  void Entered() { __sanitizer_finish_switch_fiber(inner_fake_, &outer_, &outer_bytes_); }
  void Leaving(bool for_good) {
    __sanitizer_start_switch_fiber(for_good ? nullptr : &inner_fake_, outer_, outer_bytes_);
  }
  void Left() { __sanitizer_finish_switch_fiber(outer_fake_, nullptr, nullptr); }

 private:
  const FiberStack* stack_;
  const void* outer_ = nullptr;
  size_t outer_bytes_ = 0;
  void* inner_fake_ = nullptr;
  void* outer_fake_ = nullptr;
#elif defined(__SANITIZE_THREAD__)
  explicit StackSwitch(const FiberStack*) : inner_(__tsan_create_fiber(0)) {}
  ~StackSwitch() { __tsan_destroy_fiber(inner_); }
  // The sanitizer keeps a call stack for each fiber, so no function may be entered on one and
  // return on another. Both switches are therefore inlined into Resume.
  [[gnu::always_inline]] void Entering() {
    outer_ = __tsan_get_current_fiber();
    __tsan_switch_to_fiber(inner_, 0);
  }
  void Entered() {}
  void Leaving(bool) {}
  [[gnu::always_inline]] void Left() { __tsan_switch_to_fiber(outer_, 0); }

 private:
  void* inner_;
  void* outer_ = nullptr;
#else
  explicit StackSwitch(const FiberStack*) {}
  void Entering() {}
  void Entered() {}
  void Leaving(bool) {}
  void Left() {}
#endif
};

Fiber::Fiber(FiberStackPtr stack, absl::AnyInvocable<void() &&> work)
    : work_(std::move(work)),
      stack_(stack == nullptr ? NewFiberStack(kStackBytes) : std::move(stack)),
      switch_(std::make_unique<StackSwitch>(stack_.get())) {
  boost::context::stack_context context;
  context.sp = stack_->begin() + stack_->size();
  context.size = stack_->size();
  inside_ = boost::context::fiber(std::allocator_arg,
                                  boost::context::preallocated(context.sp, context.size, context),
                                  LentStack(), [this](boost::context::fiber&& outside) {
                                    outside_ = std::move(outside);
                                    switch_->Entered();
                                    try {
                                      std::move(work_)();
                                    } catch (...) {
                                      thrown_ = std::current_exception();
                                    }
                                    done_ = true;
                                    switch_->Leaving(/*for_good=*/true);
                                    return std::move(outside_);
                                  });
}

Fiber::~Fiber() { CHECK(done_); }

void Fiber::Resume() {
  CHECK(!done_);
  switch_->Entering();
  inside_ = std::move(inside_).resume();
  switch_->Left();
  CHECK(stack_->IsWhole());
  if (thrown_ != nullptr) std::rethrow_exception(std::exchange(thrown_, nullptr));
}

void Fiber::Abandon() {
  // The destructor of a suspended context would unwind its stack, so the contexts are overwritten.
  std::construct_at(&inside_);
  std::construct_at(&outside_);
#ifdef __SANITIZE_ADDRESS__
  __asan_unpoison_memory_region(stack_->begin(), stack_->size());
#endif
  done_ = true;
}

void Fiber::Pause() {
  switch_->Leaving(/*for_good=*/false);
  outside_ = std::move(outside_).resume();
  switch_->Entered();
}

}  // namespace paxsim
