#include "net/server/batch_channel.h"

#include <gtest/gtest.h>

#include <thread>

#include "net/asio/asio_executor.h"

namespace paxosstore::net {
namespace {

TEST(BatchChannel, ItemsShareOneTaskAndArriveBeforeLaterWork) {
  AsioExecutor loop;
  std::string seen;
  BatchChannel<char> channel(&loop, [&](char item) { seen += item; });
  channel.Send('a');
  loop.Post([&] {
    seen += '|';
    channel.Send('c');
    loop.Post([&] { loop.Stop(); });
  });
  channel.Send('b');
  loop.Run();
  EXPECT_EQ(seen, "ab|c");
}

TEST(BatchChannel, AnotherThreadReceivesEveryItemInOrder) {
  constexpr int kItems = 100'000;
  AsioExecutor loop;
  int received = 0;
  BatchChannel<int> channel(&loop, [&](int item) { EXPECT_EQ(item, received++); });
  std::thread receiver([&] { loop.Run(); });
  for (int item = 0; item < kItems; ++item) channel.Send(item);
  loop.Post([&] { loop.Stop(); });
  receiver.join();
  EXPECT_EQ(received, kItems);
}

}  // namespace
}  // namespace paxosstore::net
