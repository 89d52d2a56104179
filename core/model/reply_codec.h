// Encodes replies as bytes. An object stores the replies to its recent requests in this form, so
// that a retried request gets the original answer.
#ifndef PAXOSSTORE_CORE_MODEL_REPLY_CODEC_H_
#define PAXOSSTORE_CORE_MODEL_REPLY_CODEC_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/model/reply.h"

namespace paxosstore::model {

std::string EncodeReplies(const std::vector<Reply>& replies);
// Parses the output of EncodeReplies. Returns InvalidArgument if `bytes` is not exactly one encoded
// list of replies.
absl::StatusOr<std::vector<Reply>> DecodeReplies(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REPLY_CODEC_H_
