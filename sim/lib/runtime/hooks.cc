#include <paxsim/runtime/hooks.h>

#include <cstdio>
#include <cstdlib>

namespace paxsim {
namespace {

thread_local CheckFailureHandler handler_of_this_thread = nullptr;

}  // namespace

CheckFailureHandler SetCheckFailureHandler(CheckFailureHandler handler) {
  CheckFailureHandler previous = handler_of_this_thread;
  handler_of_this_thread = handler;
  return previous;
}

namespace internal_check {

void Fail(const char* file, int line, const char* condition, const std::string& detail) {
  std::string message =
      std::string(file) + ":" + std::to_string(line) + ": CHECK failed: " + condition;
  if (!detail.empty()) message += " (" + detail + ")";
  FailWith(message);
}

void Fail(const char* file, int line, const char* condition) { Fail(file, line, condition, ""); }

void Fail(const char* file, int line, const char* condition, const std::string& a,
          const std::string& b) {
  Fail(file, line, condition, a + " vs " + b);
}

void FailWith(const std::string& message) {
  if (handler_of_this_thread != nullptr) handler_of_this_thread(message);
  std::fprintf(stderr, "%s\n", message.c_str());
  std::abort();
}

}  // namespace internal_check
}  // namespace paxsim

namespace paxsim::internal_decision {
namespace {

// Keys and values are arbitrary bytes, but a decision is one short line of ASCII.
void AppendReadable(std::string_view value, std::string& text) {
  constexpr char kHexDigits[] = "0123456789abcdef";
  const size_t end = text.size() + kValueLengthMax;
  for (const char c : value) {
    if (text.size() >= end) {
      text += "...";
      return;
    }
    if (c >= ' ' && c <= '~') {
      text += c;
    } else {
      text += {'\\', 'x', kHexDigits[c >> 4 & 15], kHexDigits[c & 15]};
    }
  }
}

}  // namespace

void Record(const DecisionSite& site, std::string_view object, std::span<const Printable> values) {
  std::string text;
  std::string_view rest = site.format;
  for (const Printable& printable : values) {
    const size_t place = rest.find("{}");
    text.append(rest.substr(0, place));
    AppendReadable(printable.print(printable.value), text);
    rest.remove_prefix(place + 2);
  }
  sink->OnDecision(site, object, std::move(text.append(rest)));
}

}  // namespace paxsim::internal_decision
