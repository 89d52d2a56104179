// Reads and writes the fields of settings files with one description.
//
// A Bind function names each field of a message once, with its variable. With a FieldReader it
// checks and stores the fields; with a FieldWriter it fills the message. So everything that can be
// read can be written: the defaults of a node, or a generated or minimized test scenario.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_FIELDS_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_FIELDS_H_

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/runtime/runtime.h"
#include "google/protobuf/message.h"
#include "google/protobuf/text_format.h"

namespace paxosstore::settings {

using LocationTree = google::protobuf::TextFormat::ParseInfoTree;
// A position in a settings file. Line and column count from 0, and are -1 if the position is
// unknown.
using Location = google::protobuf::TextFormat::ParseLocation;
using Words = std::vector<std::string_view>;

inline constexpr Duration kLongest{std::numeric_limits<int64_t>::max()};

// Returns the descriptor of the field named `field`, or null if `message` has no such field.
const google::protobuf::FieldDescriptor* FieldOf(const google::protobuf::Message& message,
                                                 const char* field);

// The errors in a file, one line each: "steady.textproto:3:12: workload.clients: ...".
class Errors {
 public:
  explicit Errors(std::string file) : file_(std::move(file)) {}
  void Add(Location at, const std::string& what);
  bool empty() const { return lines_.empty(); }
  std::string Text() const;

 private:
  const std::string file_;
  std::vector<std::string> lines_;
};

// Checks the fields of a message and stores them in variables. A variable keeps its value if the
// file does not set its field.
class FieldReader {
 public:
  static constexpr bool kReads = true;

  // Creates a reader for `message` that reports to `errors`. `path` is the prefix of field names in
  // errors, such as "workload.", and `at` is where the message begins in the file. All pointers
  // must outlive the reader.
  FieldReader(const google::protobuf::Message* message, const LocationTree* tree, std::string path,
              Location at, Errors* errors)
      : message_(message), tree_(tree), path_(std::move(path)), at_(at), errors_(errors) {}

  void Time(const char* field, Duration* out) const { Time(field, {}, kLongest, out); }
  void Time(const char* field, Duration least, Duration most, Duration* out) const;
  // Reads a point in time, which the file gives as a duration since time zero.
  void At(const char* field, Instant* out) const;
  void Flag(const char* field, bool* out) const;
  void Text(const char* field, std::string* out) const;
  // Reads a string field whose value must be one of `known`.
  void Word(const char* field, const Words& known, std::string* out) const;
  void Signed(const char* field, int64_t* out) const;
  template <typename Int>
  void Number(const char* field, uint64_t least, uint64_t most, Int* out) const {
    uint64_t value = 0;
    if (ReadNumber(field, least, most, &value)) *out = static_cast<Int>(value);
  }
  template <typename Int>
  void Size(const char* field, uint64_t least, uint64_t most, Int* out) const {
    uint64_t value = 0;
    if (ReadSize(field, least, most, &value)) *out = static_cast<Int>(value);
  }
  void Numbers(const char* field, std::vector<uint32_t>* out) const;
  void Texts(const char* field, std::vector<std::string>* out) const;

  bool Has(const char* field) const;
  // Calls `bind` with a reader for the sub-message `field`, if the file sets it. `present` is
  // ignored.
  void Sub(const char* field, bool present, absl::FunctionRef<void(const FieldReader&)> bind) const;
  // For each sub-message, appends an element to `*list` and calls `bind` with it.
  template <typename T, typename Bind>
  void Each(const char* field, std::vector<T>* list, Bind bind) const {
    for (int i = 0; i < Count(field); ++i) {
      list->emplace_back();
      bind(Element(field, i), &list->back());
    }
  }
  // Reports an error about `field` unless `good`.
  void Check(bool good, const char* field, const std::string& what) const;
  void Require(const char* field) const { Check(Has(field), field, "is missing"); }

 private:
  int Count(const char* field) const;
  FieldReader Element(const char* field, int index) const;
  bool ReadNumber(const char* field, uint64_t least, uint64_t most, uint64_t* out) const;
  bool ReadSize(const char* field, uint64_t least, uint64_t most, uint64_t* out) const;

  const google::protobuf::Message* const message_;
  const LocationTree* const tree_;
  const std::string path_;
  const Location at_;
  Errors* const errors_;
};

class FieldWriter {
 public:
  static constexpr bool kReads = false;

  explicit FieldWriter(google::protobuf::Message* message) : message_(message) {}

  void Time(const char* field, const Duration* in) const;
  void Time(const char* field, Duration, Duration, const Duration* in) const { Time(field, in); }
  void At(const char* field, const Instant* in) const;
  void Flag(const char* field, const bool* in) const;
  void Text(const char* field, const std::string* in) const;
  void Word(const char* field, const Words&, const std::string* in) const { Text(field, in); }
  void Signed(const char* field, const int64_t* in) const;
  template <typename Int>
  void Number(const char* field, uint64_t, uint64_t, const Int* in) const {
    WriteNumber(field, static_cast<uint64_t>(*in));
  }
  template <typename Int>
  void Size(const char* field, uint64_t, uint64_t, const Int* in) const {
    WriteSize(field, static_cast<uint64_t>(*in));
  }
  void Numbers(const char* field, const std::vector<uint32_t>* in) const;
  void Texts(const char* field, const std::vector<std::string>* in) const;

  bool Has(const char*) const { return true; }
  // If `present` is true, calls `bind` with a writer for the sub-message `field`.
  void Sub(const char* field, bool present, absl::FunctionRef<void(const FieldWriter&)> bind) const;
  template <typename T, typename Bind>
  void Each(const char* field, std::vector<T>* list, Bind bind) const {
    for (T& element : *list) bind(FieldWriter(Add(field)), &element);
  }
  void Check(bool, const char*, const std::string&) const {}
  void Require(const char*) const {}

 private:
  google::protobuf::Message* Add(const char* field) const;
  void WriteNumber(const char* field, uint64_t value) const;
  void WriteSize(const char* field, uint64_t bytes) const;

  google::protobuf::Message* const message_;
};

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_FIELDS_H_
