# The programs from conda-forge. scripts/install/generators installs them.
channels:
  - conda-forge
dependencies:
  - hugo=0.162.1
  - mdbook=0.5.2
  # Starlight needs a newer Node than Quorum does.
  - nodejs=24.16.0
  - pandoc=3.8.3
  - quarto=1.9.38
