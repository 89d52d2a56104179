#include "storage/lsm/table_info.h"

#include "core/base/crc32c.h"
#include "storage/log/store_files.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr std::string_view kTableMagic = "\x89PXLSMT\n";
constexpr std::string_view kNamePrefix = "lsm-";

}  // namespace

void AppendTableInfo(const TableInfo& info, std::string& out) {
  for (const uint64_t number : {info.number.value(), uint64_t{static_cast<uint8_t>(info.family)},
                                info.data_end, info.bytes, info.records, info.content_bytes,
                                info.last.value(), info.purged.value(), info.newest.value()}) {
    PutVarint(out, number);
  }
  PutBytes(out, info.smallest);
  PutBytes(out, info.largest);
}

bool DecodeTableInfo(Decoder& in, TableInfo& info) {
  info.number = FileNumber(in.Varint());
  const uint64_t family = in.Varint();
  info.family = static_cast<Family>(family & 1);
  info.data_end = in.Varint();
  info.bytes = in.Varint();
  info.records = in.Varint();
  info.content_bytes = in.Varint();
  info.last = BatchSeq(in.Varint());
  info.purged = BatchSeq(in.Varint());
  info.newest = EntryId(in.Varint());
  info.smallest = in.Bytes();
  info.largest = in.Bytes();
  return in.ok() && family < kFamilies && info.data_end > 0 && info.data_end <= info.bytes &&
         info.smallest <= info.largest && PrefixLength(info.smallest).has_value() &&
         PrefixLength(info.largest).has_value();
}

std::string EncodeFooter(const Footer& footer) {
  std::string tail;
  PutFixed64(tail, footer.number.value());
  PutFixed64(tail, footer.data_end);
  PutFixed64(tail, footer.index_at);
  PutFixed32(tail, kTableFormatVersion);
  tail.append(kTableMagic);
  std::string out(kFooterBytes - 4 - tail.size(), '\0');
  out += tail;
  std::string crc;
  PutFixed32(crc, Crc32c(out));
  return crc + out;
}

std::optional<Footer> DecodeFooter(std::string_view bytes, FileNumber number) {
  if (bytes.size() != kFooterBytes) return std::nullopt;
  Decoder in(bytes);
  if (in.Fixed32() != Crc32c(bytes.substr(4))) return std::nullopt;
  in.Fixed64();  // zeros
  Footer footer;
  footer.number = FileNumber(in.Fixed64());
  footer.data_end = in.Fixed64();
  footer.index_at = in.Fixed64();
  const uint32_t version = in.Fixed32();
  const bool known = version == kTableFormatVersion && in.rest() == kTableMagic;
  if (!known || footer.number != number || footer.data_end > footer.index_at) return std::nullopt;
  return footer;
}

std::string TableName(FileNumber number) { return NumberedName(kNamePrefix, number.value()); }

std::optional<FileNumber> ParseTableName(std::string_view name) {
  const std::optional<uint64_t> number = ParseNumberedName(kNamePrefix, name);
  if (!number.has_value()) return std::nullopt;
  return FileNumber(*number);
}

}  // namespace paxosstore::storage::lsm
