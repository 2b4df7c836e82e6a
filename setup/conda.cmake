# conda-forge's GCC and CMake prefer the C library and the other libraries of their own environment.
# The program uses Debian's, so that it also runs without that environment. This must precede project().
find_program(compiler NAMES ${CMAKE_C_COMPILER} $ENV{CC} cc NO_CACHE)
if(CMAKE_HOST_LINUX AND compiler)
  execute_process(COMMAND ${compiler} -print-sysroot OUTPUT_VARIABLE sysroot OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  if(sysroot MATCHES "-conda-linux-gnu/sysroot$")
    # These are GCC's own rules, without the folders that the environment adds.
    execute_process(COMMAND ${compiler} -print-file-name=builtin.specs OUTPUT_VARIABLE specs OUTPUT_STRIP_TRAILING_WHITESPACE)
    set(CMAKE_C_FLAGS_INIT "--sysroot=/ \"-specs=${specs}\"")
  endif()
endif()
