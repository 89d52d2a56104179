# ctest reads this script after it has read all tests, because this directory is the last one.
set_directory_properties(PROPERTIES TEST_INCLUDE_FILES "${CMAKE_CURRENT_SOURCE_DIR}/schedule.cmake")
