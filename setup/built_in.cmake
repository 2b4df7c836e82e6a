# Writes BUILT_IN_FILE, which has the table of lab/base/files/built_in.h.
# The program contains its lessons, incidents, briefs and worlds, so that a copy of the binary works alone.
file(GLOB_RECURSE CONTENT CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} briefs/* lessons/* on-call/* worlds/*)
list(FILTER CONTENT INCLUDE REGEX "/(order|book|synonyms|[^./][^/]*\\.(lab|md|yaml|template))$") # This leaves out an editor's backup files.
# An array's terminating zero keeps it valid for an empty file.
# Its hash is there for Debian 12's ccache, which does not know #embed and would keep the old content.
set(arrays "")
set(rows "")
set(index 0)
foreach(path IN LISTS CONTENT)
  file(SHA1 ${CMAKE_SOURCE_DIR}/${path} hash)
  string(APPEND arrays "static const unsigned char file_${index}[] = { /* ${hash} */\n#embed \"${CMAKE_SOURCE_DIR}/${path}\" suffix(,)\n0};\n")
  string(APPEND rows "    {BUILT_IN_ROOT \"/${path}\", (const char *)file_${index}, sizeof file_${index} - 1},\n")
  math(EXPR index "${index} + 1")
endforeach()
set(BUILT_IN_FILE ${CMAKE_BINARY_DIR}/built_in_files.c)
file(CONFIGURE OUTPUT ${BUILT_IN_FILE} @ONLY CONTENT [[#include "lab/base/files/built_in.h"
@arrays@const struct built_in_file built_in_files[] = {
@rows@    {}};
]])
