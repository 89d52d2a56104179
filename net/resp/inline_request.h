// Inline commands, as a person types them into a raw connection: `SET key "two words"`.
#ifndef PAXOSSTORE_NET_RESP_INLINE_REQUEST_H_
#define PAXOSSTORE_NET_RESP_INLINE_REQUEST_H_

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::net {

// Splits `line` (without its terminator) into words at whitespace. Double quotes may contain
// whitespace and the escapes \n \r \t \b \a \xHH; single quotes allow only the escape \'. A closing
// quote ends its word. Returns nullopt if a quote is not closed, or if the closing quote is
// followed by anything but whitespace.
std::optional<std::vector<std::string>> SplitInlineRequest(std::string_view line);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_INLINE_REQUEST_H_
