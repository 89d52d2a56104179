cmake_minimum_required(VERSION 3.25)
project(bank C CXX)
find_package(paxsim 1.1 REQUIRED)

add_library(account STATIC src/account.cc src/digits.c)
target_include_directories(account PRIVATE .)
target_precompile_headers(account PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:${PROJECT_SOURCE_DIR}/src/limit.h>")
add_executable(bank bank.cc)
target_link_libraries(bank account paxsim::main)
