# path_prefixes_to_regex(VARIABLE PREFIX...) sets VARIABLE to an expression that matches the paths with these prefixes.
# A prefix that matches nothing stops the build, because a moved file would otherwise change its treatment without a word.
function(path_prefixes_to_regex variable)
  foreach(prefix IN LISTS ARGN)
    file(GLOB matches ${CMAKE_SOURCE_DIR}/${prefix}*)
    if(NOT matches)
      message(FATAL_ERROR "No path starts with ${prefix}, which ${variable} lists.")
    endif()
  endforeach()

  list(TRANSFORM ARGN REPLACE "[.]" "[.]")
  list(JOIN ARGN "|" alternatives)
  set(${variable} "^(${alternatives})" PARENT_SCOPE)
endfunction()
