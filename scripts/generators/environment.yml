# The programs from conda-forge. scripts/install/generators installs them.
channels:
  - conda-forge
dependencies:
  - hugo=0.162.1
  - mdbook=0.5.2
  - pandoc=3.8.3
  - quarto=1.9.38
