# ./play page installs this by itself. It is apart from the top folder's file, because it takes 2 GB that the terminal lab does not need.
name: outage-page
channels:
  - conda-forge
  - nodefaults
dependencies:
  - emscripten=4.0.9
  - nodejs=26.10.0
  - python=3.15.1
