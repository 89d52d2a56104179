// A short digest of a text, equal in all processes and builds.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_DIGEST_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_DIGEST_H_

#include <string>
#include <string_view>

namespace paxsim {

// Returns the digest of `text` as 16 hexadecimal digits.
std::string DigestOf(std::string_view text);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_DIGEST_H_
