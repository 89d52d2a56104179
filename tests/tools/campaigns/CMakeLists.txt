# Splitting a campaign over a Slurm cluster changes nothing, not even if a shard is killed and begins again.
# paxsim_campaigns_test shows the same for a few seeds without Slurm.
add_test(NAME campaigns_on_slurm_test CONFIGURATIONS Nightly
  COMMAND "${CMAKE_SOURCE_DIR}/tools/slurm/one_machine" "${CMAKE_SOURCE_DIR}/tools/slurm/compare"
    --paxsim $<TARGET_FILE:paxsim> --shards 4 --seeds 208 --interrupt
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(campaigns_on_slurm_test PROPERTIES LABELS "nightly;tools" TIMEOUT ${SECONDS_600} SKIP_RETURN_CODE 77)

paxosstore_script_test(campaigns_slurm_scripts_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/slurm_test.py")

paxosstore_script_test(campaigns_recipes_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/recipes_test.py"
  $<TARGET_FILE:paxsim>)
set_tests_properties(campaigns_recipes_test PROPERTIES SKIP_RETURN_CODE 77)
