# Unity batches: one compiler run for many files, so that each header is parsed once for all of them.
option(BATCHES "compiles the files in batches, which takes less than half the time" OFF)

# These files stay alone.  Tests replace some of them, so the linker must be able to leave them out, and Lua needs other headers.
path_prefixes_to_regex(UNBATCHED sim/catalog.c sim/machine/answer.c lab/tui/term/host.c lab/tui/term/sockets lab/lua/)

set(COVERAGE "" CACHE STRING "the folders whose branches are counted, for ./check coverage")
if(COVERAGE)
  list(TRANSFORM COVERAGE APPEND / OUTPUT_VARIABLE COVERED_FOLDERS)
  path_prefixes_to_regex(COVERED_FILES ${COVERED_FOLDERS})
  add_link_options(--coverage)
endif()

# add_files(TARGET GROUP FILES file... [OPTIONS option...]) adds files, named relative to the checkout, to a target.
# The files of one GROUP may share a batch.
function(add_files target group)
  cmake_parse_arguments(PARSE_ARGV 2 given "" "" "FILES;OPTIONS")
  if(COVERAGE)
    set(covered ${given_FILES})
    list(FILTER covered INCLUDE REGEX "${COVERED_FILES}")
    list(FILTER given_FILES EXCLUDE REGEX "${COVERED_FILES}")
    target_sources(${target} PRIVATE ${covered})
    # More optimization would merge branches, and so would gcc's rewriting of && and ||.
    set_property(SOURCE ${covered} APPEND PROPERTY COMPILE_OPTIONS --coverage -Og --param=logical-op-non-short-circuit=0)
  endif()
  set(sources ${given_FILES})
  if(BATCHES AND sources)
    list(FILTER sources INCLUDE REGEX "${UNBATCHED}")
    list(FILTER given_FILES EXCLUDE REGEX "${UNBATCHED}")
    file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/batches)
    execute_process(COMMAND awk -v to=${CMAKE_BINARY_DIR}/batches/${target}-${group} -v limit=60 -f setup/batches.awk ${given_FILES}
                    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE batches OUTPUT_STRIP_TRAILING_WHITESPACE
                    COMMAND_ERROR_IS_FATAL ANY)
    string(REPLACE "\n" ";" batches "${batches}")
    list(APPEND sources ${batches})
    # A local variable of one file may have the name of a function in another.
    list(APPEND given_OPTIONS -Wno-shadow)
  endif()
  target_sources(${target} PRIVATE ${sources})
  foreach(option IN LISTS given_OPTIONS)
    set_property(SOURCE ${sources} APPEND PROPERTY COMPILE_OPTIONS "$<$<STREQUAL:$<TARGET_PROPERTY:NAME>,${target}>:${option}>")
  endforeach()
endfunction()

# Any edit may add a name that another file of the batch has too, so the files are then grouped again.
if(BATCHES)
  file(GLOB_RECURSE scanned sim/*.[ch] sim/*.def lab/*.[ch] lab/*.def setup/batches.awk)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${scanned})
endif()
