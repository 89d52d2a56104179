# These sources are a library because the tests of the checker use them too.
add_library(bench_checker STATIC generator.cc listed_histories.cc write_history.cc)
target_link_libraries(bench_checker PUBLIC paxsim_check paxsim_check_formats paxsim_base absl::status absl::statusor
                      PRIVATE paxosstore::warnings)

add_executable(paxosstore-bench-check isolated.cc main.cc measure.cc rows.cc)
target_link_libraries(paxosstore-bench-check PRIVATE bench_checker absl::function_ref absl::strings paxsim_command_line
                                                     nlohmann_json::nlohmann_json paxosstore::warnings)
