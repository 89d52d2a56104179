#include "storage/main_delta/format.h"

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "storage/log/store_files.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr std::string_view kPrefix = "md-main-";

}  // namespace

std::string MainFileName(uint64_t number) { return NumberedName(kPrefix, number); }

std::optional<uint64_t> ParseMainFileName(std::string_view name) {
  const std::optional<uint64_t> number = ParseNumberedName(kPrefix, name, UINT64_MAX);
  return number == uint64_t{0} ? std::nullopt : number;
}

std::string EncodeMainHeader(uint64_t number) {
  std::string body;
  PutFixed32(body, kMainFormatVersion);
  PutFixed64(body, number);
  PutFixed64(body, 0);
  std::string out("\x89PXSMDM1");
  PutFixed32(out, Crc32c(body));
  return out + body;
}

}  // namespace paxosstore::storage::main_delta
