// Reads single fields by name. Errors include the position of the field in the file.
#include <algorithm>

#include "core/base/check.h"
#include "google/protobuf/descriptor.h"
#include "net/node/settings/fields.h"
#include "net/node/settings/units.h"

namespace paxosstore::settings {

using google::protobuf::FieldDescriptor;

namespace {

std::string Outside(const std::string& least, const std::string& most) {
  return " is not between " + least + " and " + most;
}

// Parses a field that is written as a string, such as a size or a duration, and checks its range.
template <typename T, typename Parse, typename Write>
bool ReadBetween(const FieldReader& in, const char* field, Parse parse, Write write, T least,
                 T most, T* out) {
  if (!in.Has(field)) return false;
  std::string text;
  in.Text(field, &text);
  const absl::StatusOr<T> parsed = parse(text);
  in.Check(parsed.ok(), field, std::string(parsed.status().message()));
  if (!parsed.ok()) return false;
  const bool good = *parsed >= least && *parsed <= most;
  in.Check(good, field, text + Outside(write(least), write(most)));
  if (good) *out = *parsed;
  return good;
}

}  // namespace

const FieldDescriptor* FieldOf(const google::protobuf::Message& message, const char* field) {
  return message.GetDescriptor()->FindFieldByName(field);
}

void Errors::Add(Location at, const std::string& what) {
  std::string text = file_ + ":";
  if (at.line >= 0) {
    text += std::to_string(at.line + 1) + ":" + std::to_string(at.column + 1) + ":";
  }
  lines_.push_back(text + " " + what);
}

std::string Errors::Text() const {
  std::string text;
  for (const std::string& line : lines_) text += (text.empty() ? "" : "\n") + line;
  return text;
}

bool FieldReader::Has(const char* field) const {
  const FieldDescriptor* descriptor = FieldOf(*message_, field);
  CHECK_MSG(descriptor != nullptr,
            "add the field " + std::string(field) + " to the message " + message_->GetTypeName());
  if (descriptor->is_repeated()) return Count(field) > 0;
  return message_->GetReflection()->HasField(*message_, descriptor);
}

void FieldReader::Check(bool good, const char* field, const std::string& what) const {
  if (good) return;
  const FieldDescriptor* descriptor = FieldOf(*message_, field);
  Location at;
  if (tree_ != nullptr && descriptor != nullptr) {
    at = tree_->GetLocation(descriptor, descriptor->is_repeated() ? 0 : -1);
  }
  errors_->Add(at.line < 0 ? at_ : at, path_ + field + ": " + what);
}

void FieldReader::Text(const char* field, std::string* out) const {
  if (Has(field)) *out = message_->GetReflection()->GetString(*message_, FieldOf(*message_, field));
}

void FieldReader::Word(const char* field, const Words& known, std::string* out) const {
  std::string text = *out, list;
  Text(field, &text);
  for (const std::string_view word : known) list += (list.empty() ? "" : ", ") + std::string(word);
  const bool good = std::find(known.begin(), known.end(), text) != known.end();
  Check(good, field, "\"" + text + "\" is not one of " + list);
  if (good) *out = text;
}

void FieldReader::Flag(const char* field, bool* out) const {
  if (Has(field)) *out = message_->GetReflection()->GetBool(*message_, FieldOf(*message_, field));
}

void FieldReader::Signed(const char* field, int64_t* out) const {
  if (Has(field)) *out = message_->GetReflection()->GetInt64(*message_, FieldOf(*message_, field));
}

bool FieldReader::ReadNumber(const char* field, uint64_t least, uint64_t most,
                             uint64_t* out) const {
  if (!Has(field)) return false;
  const FieldDescriptor* descriptor = FieldOf(*message_, field);
  const google::protobuf::Reflection& reflection = *message_->GetReflection();
  *out = descriptor->cpp_type() == FieldDescriptor::CPPTYPE_UINT64
             ? reflection.GetUInt64(*message_, descriptor)
             : reflection.GetUInt32(*message_, descriptor);
  const bool good = *out >= least && *out <= most;
  Check(good, field, std::to_string(*out) + Outside(std::to_string(least), std::to_string(most)));
  return good;
}

bool FieldReader::ReadSize(const char* field, uint64_t least, uint64_t most, uint64_t* out) const {
  return ReadBetween(*this, field, ParseSize, SizeText, least, most, out);
}

void FieldReader::Numbers(const char* field, std::vector<uint32_t>* out) const {
  for (int i = 0; i < Count(field); ++i) {
    out->push_back(
        message_->GetReflection()->GetRepeatedUInt32(*message_, FieldOf(*message_, field), i));
  }
}

void FieldReader::Texts(const char* field, std::vector<std::string>* out) const {
  for (int i = 0; i < Count(field); ++i) {
    out->push_back(
        message_->GetReflection()->GetRepeatedString(*message_, FieldOf(*message_, field), i));
  }
}

void FieldReader::Time(const char* field, Duration least, Duration most, Duration* out) const {
  ReadBetween(*this, field, ParseDuration, DurationText, least, most, out);
}

void FieldReader::At(const char* field, Instant* out) const {
  Duration since_start = *out - Instant{};
  Time(field, &since_start);
  *out = Instant{} + since_start;
}

void FieldReader::Sub(const char* field, bool /*present*/,
                      absl::FunctionRef<void(const FieldReader&)> bind) const {
  if (Has(field)) bind(Element(field, -1));
}

int FieldReader::Count(const char* field) const {
  return message_->GetReflection()->FieldSize(*message_, FieldOf(*message_, field));
}

FieldReader FieldReader::Element(const char* field, int index) const {
  const FieldDescriptor* descriptor = FieldOf(*message_, field);
  const google::protobuf::Reflection& reflection = *message_->GetReflection();
  const auto& sub = index < 0 ? reflection.GetMessage(*message_, descriptor)
                              : reflection.GetRepeatedMessage(*message_, descriptor, index);
  const std::string place = index < 0 ? "" : "[" + std::to_string(index) + "]";
  const LocationTree* tree =
      tree_ == nullptr ? nullptr : tree_->GetTreeForNested(descriptor, index);
  const Location at = tree_ == nullptr ? Location() : tree_->GetLocation(descriptor, index);
  return FieldReader(&sub, tree, path_ + field + place + ".", at, errors_);
}

}  // namespace paxosstore::settings
