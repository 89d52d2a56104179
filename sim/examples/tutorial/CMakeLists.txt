cmake_minimum_required(VERSION 3.25)
project(tutorial CXX)
find_package(paxsim 1.0 REQUIRED)

add_executable(tutorial step1.cc step2.cc step3.cc)
target_link_libraries(tutorial paxsim::main)
