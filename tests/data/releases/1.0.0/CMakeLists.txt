cmake_minimum_required(VERSION 3.25)
project(api_user CXX)
find_package(paxsim 1.0 REQUIRED)

add_executable(api_user api_user.cc)
target_link_libraries(api_user paxsim::main paxsim::paxsim paxsim::posix paxsim::rapidcheck)
