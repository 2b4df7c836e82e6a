# The tools that build and test outage on Linux. setup/with-tools installs them, and runs a command with them.
# The C libraries are Debian's, which ./play installs.
name: outage
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gcc=16.2.0
  - binutils=2.46.1
  - cmake=4.4.4
  - python=3.15.1
  - nodejs=26.10.0
  - micromamba=2.9.0 # It installs Emscripten for the page, and the servers that Debian lacks.
