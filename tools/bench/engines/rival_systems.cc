// LevelDB and RocksDB as Debian ships them, with their defaults except for the settings that make
// the comparison fair: every batch is synced, ten bits of bloom filter a key, a block cache of 64
// MiB, no compression (the values are random).
#include <leveldb/cache.h>
#include <leveldb/db.h>
#include <leveldb/filter_policy.h>
#include <leveldb/write_batch.h>
#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>

#include "tools/bench/engines/system.h"

namespace paxosstore::bench {
namespace {

template <typename Status>
absl::Status From(const Status& status) {
  if (status.ok()) return absl::OkStatus();
  if (status.IsNotFound()) return absl::NotFoundError("no such key");
  return absl::InternalError(status.ToString());
}

template <typename Iterator>
absl::Status ScanWith(std::unique_ptr<Iterator> it, const std::string& from, size_t limit,
                      absl::FunctionRef<void(std::string_view, std::string_view)> visit) {
  size_t seen = 0;
  for (it->Seek(from); it->Valid() && seen < limit; it->Next(), ++seen) {
    visit({it->key().data(), it->key().size()}, {it->value().data(), it->value().size()});
  }
  return From(it->status());
}

class LevelDb final : public System {
 public:
  ~LevelDb() override { db_.reset(); }
  absl::Status Open(const std::string& folder) override {
    cache_.reset(leveldb::NewLRUCache(kCacheBytes));
    filter_.reset(leveldb::NewBloomFilterPolicy(10));
    leveldb::Options options;
    options.create_if_missing = true;
    options.block_cache = cache_.get();
    options.filter_policy = filter_.get();
    options.compression = leveldb::kNoCompression;
    leveldb::DB* db = nullptr;
    const leveldb::Status status = leveldb::DB::Open(options, folder + "/leveldb", &db);
    db_.reset(db);
    return From(status);
  }
  absl::Status Put(const Batch& batch) override {
    leveldb::WriteBatch writes;
    for (const auto& [key, value] : batch) writes.Put(key, value);
    leveldb::WriteOptions synced;
    synced.sync = true;
    return From(db_->Write(synced, &writes));
  }
  absl::Status Get(const std::string& key, std::string* value) override {
    return From(db_->Get({}, key, value));
  }
  absl::Status Scan(const std::string& from, size_t limit,
                    absl::FunctionRef<void(std::string_view, std::string_view)> visit) override {
    return ScanWith(std::unique_ptr<leveldb::Iterator>(db_->NewIterator({})), from, limit, visit);
  }
  absl::Status Settle() override {
    db_->CompactRange(nullptr, nullptr);
    return absl::OkStatus();
  }

 private:
  std::unique_ptr<leveldb::Cache> cache_;
  std::unique_ptr<const leveldb::FilterPolicy> filter_;
  std::unique_ptr<leveldb::DB> db_;
};

class RocksDb final : public System {
 public:
  absl::Status Open(const std::string& folder) override {
    rocksdb::BlockBasedTableOptions table;
    table.block_cache = rocksdb::NewLRUCache(kCacheBytes);
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
    rocksdb::Options options;
    options.create_if_missing = true;
    options.compression = rocksdb::kNoCompression;
    options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
    rocksdb::DB* db = nullptr;
    const rocksdb::Status status = rocksdb::DB::Open(options, folder + "/rocksdb", &db);
    db_.reset(db);
    return From(status);
  }
  absl::Status Put(const Batch& batch) override {
    rocksdb::WriteBatch writes;
    for (const auto& [key, value] : batch) writes.Put(key, value);
    rocksdb::WriteOptions synced;
    synced.sync = true;
    return From(db_->Write(synced, &writes));
  }
  absl::Status Get(const std::string& key, std::string* value) override {
    return From(db_->Get({}, key, value));
  }
  absl::Status Scan(const std::string& from, size_t limit,
                    absl::FunctionRef<void(std::string_view, std::string_view)> visit) override {
    return ScanWith(std::unique_ptr<rocksdb::Iterator>(db_->NewIterator({})), from, limit, visit);
  }
  absl::Status Settle() override { return From(db_->CompactRange({}, nullptr, nullptr)); }

 private:
  std::unique_ptr<rocksdb::DB> db_;
};

}  // namespace

std::unique_ptr<System> MakeLevelDb() { return std::make_unique<LevelDb>(); }
std::unique_ptr<System> MakeRocksDb() { return std::make_unique<RocksDb>(); }

}  // namespace paxosstore::bench
