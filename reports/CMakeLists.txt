add_compile_options(${PAXOSSTORE_BUILT_SOON})
add_subdirectory(store)
add_subdirectory(real)
add_subdirectory(store/dump)
