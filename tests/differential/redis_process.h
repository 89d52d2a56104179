// Debian's redis-server as a child process, with one connection to it.
#ifndef PAXOSSTORE_TESTS_DIFFERENTIAL_REDIS_PROCESS_H_
#define PAXOSSTORE_TESTS_DIFFERENTIAL_REDIS_PROCESS_H_

#include <gtest/gtest.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/write.hpp>
#include <boost/process/child.hpp>
#include <boost/process/io.hpp>
#include <chrono>
#include <string>
#include <thread>

#include "tests/differential/redis_judge.h"

namespace paxosstore {

// Returns the time of the clock that Redis reads, in Unix milliseconds.
inline int64_t WallMs() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

class RedisProcess {
 public:
  RedisProcess() {
    namespace bp = boost::process;
    redis_ = bp::child("/usr/bin/redis-server", "--port", "0", "--unixsocket", path_,
                       "--appendonly", "no", bp::std_out > bp::null);
    for (int tries = 0; tries < 1000; ++tries) {
      boost::system::error_code error;
      socket_.connect({path_}, error);
      if (!error) break;
      socket_.close();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    // Otherwise FLUSHALL writes a dump. Boost cannot pass the empty argument of `--save ""`.
    EXPECT_EQ(Ask(ToRequest({"CONFIG", "SET", "save", ""}), 1), "+OK\r\n");
  }
  ~RedisProcess() {
    redis_.terminate();
    std::remove(path_.c_str());
  }

  // Sends the bytes of some requests, and returns the bytes of that many replies.
  std::string Ask(const std::string& requests, size_t replies) {
    boost::asio::write(socket_, boost::asio::buffer(requests));
    std::string got;
    std::array<char, 65536> chunk;
    while (SplitReplies(got).size() < replies) {
      got.append(chunk.data(), socket_.read_some(boost::asio::buffer(chunk)));
    }
    return got;
  }

 private:
  const std::string path_ = testing::TempDir() + "/redis-" + std::to_string(getpid()) + ".sock";
  boost::process::child redis_;
  boost::asio::io_context context_;
  boost::asio::local::stream_protocol::socket socket_{context_};
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_DIFFERENTIAL_REDIS_PROCESS_H_
