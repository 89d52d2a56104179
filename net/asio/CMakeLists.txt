paxosstore_library(net_asio
  SOURCES asio_executor.cc asio_stream.cc asio_streams.cc mailbox.cc name_lookup.cc system_clock.cc system_random.cc timer_heap.cc
  LINK core_runtime core_streams absl::status absl::statusor Boost::headers Threads::Threads)
paxosstore_library(net_asio_tls SOURCES asio_tls.cc LINK core_base core_streams Boost::headers OpenSSL::SSL Threads::Threads)
