// Parses and prints the text of settings files, which is the text format of Protocol Buffers.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_TEXT_FILE_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_TEXT_FILE_H_

#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "google/protobuf/message.h"
#include "net/node/settings/fields.h"

namespace paxosstore::settings {

// Parses `text` into `*message`, then calls `bind` to read the fields. Returns InvalidArgument with
// one line for each error; those lines use `file` as the file name. If `has_secrets` is true,
// syntax errors quote no value from the file.
absl::Status ReadFields(std::string_view text, const std::string& file,
                        google::protobuf::Message* message,
                        absl::FunctionRef<void(const FieldReader&)> bind, bool has_secrets = false);

// Returns the message in text format, with one line for each field.
std::string WriteLines(const google::protobuf::Message& message);

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_TEXT_FILE_H_
