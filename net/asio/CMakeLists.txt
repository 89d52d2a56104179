paxosstore_library(net_loop
  SOURCES asio_executor.cc mailbox.cc system_clock.cc system_random.cc timer_heap.cc
  LINK core_runtime Boost::headers Threads::Threads)
