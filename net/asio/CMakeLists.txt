paxosstore_library(net_asio
  SOURCES asio_executor.cc asio_streams.cc system_clock.cc system_random.cc
  LINK core_base paxsim_endpoints absl::status absl::statusor Boost::headers Threads::Threads)
paxosstore_library(net_asio_tls SOURCES asio_tls.cc LINK core_base paxsim_endpoints Boost::headers OpenSSL::SSL Threads::Threads)
