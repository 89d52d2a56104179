// Error replies with the exact words of Redis 7.0, because client libraries compare them.
#ifndef PAXOSSTORE_CORE_MODEL_ERRORS_H_
#define PAXOSSTORE_CORE_MODEL_ERRORS_H_

#include <span>
#include <string>
#include <string_view>

#include "core/model/reply.h"

namespace paxosstore::model {

// Returns a client's text in a form that an error may quote: cut at the first zero byte, limited in
// length, and without line breaks.
std::string Quotable(std::string_view text);

// Returns the error for an unknown command. It quotes the beginning of `argv`, which starts with
// the command's name.
Reply UnknownCommandError(std::span<const std::string> argv);
// Returns the error for a wrong number of arguments. `name` is the command's name in lower case,
// and has the form "config|get" for a subcommand.
Reply WrongArityError(std::string_view name);
Reply WrongTypeError();
Reply SyntaxError();
Reply NotAnIntegerError();
Reply NotAFloatError();
Reply OverflowError();
Reply NanOrInfinityError();
Reply NoSuchKeyError();
Reply NotPositiveError();
Reply NegativeError(std::string_view option);
Reply OutOfRangeError();
Reply CursorError();
Reply NoSuchGroupError(std::string_view key, std::string_view group);
Reply NoSuchKeyOrGroupError(std::string_view key, std::string_view group);
Reply NoStreamForGroupError();
// Returns the error for a blocked client whose stream or consumer group no longer exists, whatever
// the key holds now.
Reply GroupIsGoneError();
Reply KeyCountError();
Reply TooLongError();
Reply ExpireTimeError(std::string_view name);
// Returns the error for a command that needs the current time while that is unknown. Redis has no
// such error.
Reply NoTimeError();
Reply UnsupportedOptionError(std::string_view option);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_ERRORS_H_
