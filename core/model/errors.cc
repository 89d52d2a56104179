#include "core/model/errors.h"

namespace paxosstore::model {
namespace {

// Truncates `text` at its first zero byte, because Redis prints client input as a C string.
std::string_view UpToZero(std::string_view text) { return text.substr(0, text.find('\0')); }

// Replaces line breaks with spaces. They would end an error line early and desynchronise the
// connection.
std::string OneLine(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == '\r' || c == '\n'; }, ' ');
  return text;
}

// The maximum number of bytes of client input that an error quotes, as in Redis.
constexpr size_t kQuotedMax = 128;

}  // namespace

std::string Quotable(std::string_view text) {
  return OneLine(std::string(UpToZero(text).substr(0, kQuotedMax)));
}

Reply UnknownCommandError(std::span<const std::string> argv) {
  std::string args;
  for (size_t i = 1; i < argv.size() && args.size() < kQuotedMax; ++i) {
    size_t room = kQuotedMax - args.size();
    args += '\'';
    args += UpToZero(argv[i]).substr(0, room);
    args += "' ";
  }
  std::string text = "ERR unknown command '";
  text += UpToZero(argv[0]).substr(0, kQuotedMax);
  text += "', with args beginning with: " + args;
  return Reply::Error(OneLine(std::move(text)));
}

Reply WrongArityError(std::string_view name) {
  return Reply::Error("ERR wrong number of arguments for '" + std::string(name) + "' command");
}

Reply WrongTypeError() {
  return Reply::Error("WRONGTYPE Operation against a key holding the wrong kind of value");
}

Reply SyntaxError() { return Reply::Error("ERR syntax error"); }

Reply NotAnIntegerError() { return Reply::Error("ERR value is not an integer or out of range"); }

Reply NotAFloatError() { return Reply::Error("ERR value is not a valid float"); }

Reply OverflowError() { return Reply::Error("ERR increment or decrement would overflow"); }

Reply NanOrInfinityError() { return Reply::Error("ERR increment would produce NaN or Infinity"); }

Reply NoSuchKeyError() { return Reply::Error("ERR no such key"); }

Reply NotPositiveError() { return Reply::Error("ERR value is out of range, must be positive"); }

Reply NegativeError(std::string_view option) {
  return Reply::Error("ERR " + std::string(option) + " can't be negative");
}

Reply OutOfRangeError() { return Reply::Error("ERR value is out of range"); }

Reply KeyCountError() { return Reply::Error("ERR numkeys should be greater than 0"); }

Reply NoSuchGroupError(std::string_view key, std::string_view group) {
  return Reply::Error("NOGROUP No such consumer group '" + Quotable(group) + "' for key name '" +
                      Quotable(key) + "'");
}

Reply NoSuchKeyOrGroupError(std::string_view key, std::string_view group) {
  return Reply::Error("NOGROUP No such key '" + Quotable(key) + "' or consumer group '" +
                      Quotable(group) + "'");
}

Reply NoStreamForGroupError() {
  return Reply::Error(
      "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to "
      "use "
      "the MKSTREAM option to create an empty stream automatically.");
}

Reply CursorError() { return Reply::Error("ERR invalid cursor"); }

Reply TooLongError() {
  return Reply::Error("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
}

Reply ExpireTimeError(std::string_view name) {
  return Reply::Error("ERR invalid expire time in '" + std::string(name) + "' command");
}

Reply GroupIsGoneError() {
  return Reply::Error(
      "NOGROUP the stream or the consumer group for which this client waited no longer exists");
}

Reply NoTimeError() {
  return Reply::Error(
      "CLOCKS not done: the clocks of the nodes differ too much to tell what time it is");
}

Reply UnsupportedOptionError(std::string_view option) {
  std::string text = "ERR Unsupported option " + std::string(UpToZero(option));
  // Redis strips trailing line breaks only from this kind of error.
  text.erase(text.find_last_not_of("\r\n") + 1);
  return Reply::Error(OneLine(std::move(text)));
}

}  // namespace paxosstore::model
