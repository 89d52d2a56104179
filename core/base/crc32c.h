// CRC32C (Castagnoli), as in iSCSI. It protects every file and every frame.
#ifndef PAXOSSTORE_CORE_BASE_CRC32C_H_
#define PAXOSSTORE_CORE_BASE_CRC32C_H_

#include <cstdint>
#include <string_view>

namespace paxosstore {

// Returns the CRC32C checksum of `bytes`. For example, Crc32c("123456789") is 0xE3069283.
uint32_t Crc32c(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_CRC32C_H_
