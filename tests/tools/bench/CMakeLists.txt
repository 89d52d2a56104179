paxosstore_test(tools_bench_load_test
  SOURCES histogram_test.cc resp_dialect_test.cc workload_test.cc
  LIBRARIES bench_load rapidcheck
  LABELS unit)
paxosstore_test(tools_bench_checker_test SOURCES checker_test.cc LIBRARIES bench_checker check_histories LABELS unit)
