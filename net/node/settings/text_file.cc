#include "net/node/settings/text_file.h"

#include <memory>
#include <vector>

#include "google/protobuf/descriptor.h"
#include "google/protobuf/io/tokenizer.h"
#include "google/protobuf/text_format.h"
#include "net/node/settings/old_names.h"

namespace paxosstore::settings {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

// Cuts off the token that a syntax error of Protocol Buffers quotes. The name of an unknown field
// is kept if it looks like a setting, because it is a key if a secret file was given by mistake.
std::string WithoutInput(std::string error) {
  constexpr std::string_view kNamed = "named \"";
  constexpr size_t kSettingBytesMax = 31;
  for (const char* before_token : {", got", ", found", " Value: ", " ("})
    error = error.substr(0, error.find(before_token));
  const size_t named = error.find(kNamed);
  if (named == error.npos) return error;
  const size_t begin = named + kNamed.size();
  const size_t end = error.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", begin);
  const bool is_setting = end != error.npos && error[end] == '"' && end - begin <= kSettingBytesMax;
  return is_setting ? error : error.substr(0, named) + "of this name.";
}

class SyntaxErrors : public google::protobuf::io::ErrorCollector {
 public:
  SyntaxErrors(const google::protobuf::Descriptor* file, bool has_secrets, Errors* errors)
      : file_(file), has_secrets_(has_secrets), errors_(errors) {}
  void AddError(int line, int column, const std::string& message) override {
    const bool is_repeated = message.starts_with("Non-repeated field");
    errors_->Add({line, column},
                 (has_secrets_ ? WithoutInput(message) : message) +
                     (is_repeated ? " Merge them into one." : WhereItIsNow(message, *file_)));
  }
  void AddWarning(int line, int column, const std::string& message) override {
    AddError(line, column, message);
  }

 private:
  const google::protobuf::Descriptor* const file_;
  const bool has_secrets_;
  Errors* const errors_;
};

std::string Line(const Message& message) {
  google::protobuf::TextFormat::Printer printer;
  printer.SetSingleLineMode(true);
  std::string text;
  printer.PrintToString(message, &text);
  return text;
}

}  // namespace

absl::Status ReadFields(std::string_view text, const std::string& file, Message* message,
                        absl::FunctionRef<void(const FieldReader&)> bind, bool has_secrets) {
  Errors errors(file);
  SyntaxErrors collector(message->GetDescriptor(), has_secrets, &errors);
  LocationTree tree;
  google::protobuf::TextFormat::Parser parser;
  parser.RecordErrorsTo(&collector);
  parser.WriteLocationsTo(&tree);
  if (parser.ParseFromString(std::string(text), message) && errors.empty()) {
    bind(FieldReader(message, &tree, "", {}, &errors));
  }
  return errors.empty() ? absl::OkStatus() : absl::InvalidArgumentError(errors.Text());
}

std::string WriteLines(const Message& message) {
  const Reflection& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  std::string text;
  for (const FieldDescriptor* field : fields) {
    const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
    for (int i = 0; i < count; ++i) {
      // Print a message of the same type that has only this field or element, which gives one line.
      const std::unique_ptr<Message> single(message.New());
      if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) {
        single->CopyFrom(message);
        for (const FieldDescriptor* other : fields) {
          if (other != field) single->GetReflection()->ClearField(single.get(), other);
        }
        i = count;
      } else if (field->is_repeated()) {
        single->GetReflection()
            ->AddMessage(single.get(), field)
            ->CopyFrom(reflection.GetRepeatedMessage(message, field, i));
      } else {
        single->GetReflection()
            ->MutableMessage(single.get(), field)
            ->CopyFrom(reflection.GetMessage(message, field));
      }
      std::string line = Line(*single);
      while (!line.empty() && line.back() == ' ') line.pop_back();
      text += line + "\n";
    }
  }
  return text;
}

}  // namespace paxosstore::settings
