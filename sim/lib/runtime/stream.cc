#include <arpa/inet.h>
#include <paxsim/runtime/stream.h>

namespace paxsim {

std::string ToString(const Endpoint& endpoint) {
  const bool is_v6 = endpoint.address.find(':') != std::string::npos;
  return (is_v6 ? "[" + endpoint.address + "]" : endpoint.address) + ":" +
         std::to_string(endpoint.port);
}

bool IsNumericAddress(const std::string& host) {
  in6_addr parsed;
  const std::string without_scope = host.substr(0, host.find('%'));
  return inet_pton(AF_INET, host.c_str(), &parsed) == 1 ||
         inet_pton(AF_INET6, without_scope.c_str(), &parsed) == 1;
}

bool IsLoopbackAddress(const std::string& address) {
  constexpr uint8_t kLoopbackNetwork = 127;
  in6_addr parsed;
  if (inet_pton(AF_INET, address.c_str(), &parsed) == 1)
    return parsed.s6_addr[0] == kLoopbackNetwork;
  if (inet_pton(AF_INET6, address.c_str(), &parsed) != 1) return false;
  return IN6_IS_ADDR_LOOPBACK(&parsed) ||
         (IN6_IS_ADDR_V4MAPPED(&parsed) && parsed.s6_addr[12] == kLoopbackNetwork);
}

}  // namespace paxsim
