# cmake -DFOLDER=CHECKOUT -DLIST=FILE -DTO=FILE.c -P built_in.cmake
# Writes the table of lab/base/files/built_in.h.  LIST has one path below FOLDER on each line, in sorted order.

# A question mark could start a trigraph.
function(escape_c_string variable)
  string(REPLACE "\\" "\\\\" text "${${variable}}")
  string(REPLACE "\"" "\\\"" text "${text}")
  string(REPLACE "?" "\\?" text "${text}")
  string(REPLACE "\r" "\\r" text "${text}")
  string(REPLACE "\n" "\\n" text "${text}")
  set(${variable} "${text}" PARENT_SCOPE)
endfunction()

file(STRINGS ${LIST} paths ENCODING UTF-8)
file(WRITE ${TO}.part "#include \"lab/base/files/built_in.h\"\n\nconst struct built_in_file built_in_files[] = {\n")
foreach(path IN LISTS paths)
  file(READ "${FOLDER}/${path}" data)
  string(LENGTH "${data}" bytes)
  escape_c_string(path)
  escape_c_string(data)
  file(APPEND ${TO}.part "    {BUILT_IN_ROOT \"/${path}\", \"${data}\", ${bytes}},\n")
endforeach()
file(APPEND ${TO}.part "    {NULL, NULL, 0}};\n")
file(RENAME ${TO}.part ${TO})
