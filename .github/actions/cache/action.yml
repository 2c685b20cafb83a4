name: Cache
description: Restores and saves Cargo's downloads, the compiled dependencies and .tools/. Use it after Rust is installed.
inputs:
  key:
    description: Tells apart the jobs of a matrix, which build and install different things.
    default: ''
runs:
  using: composite
  steps:
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.key }}
        cache-on-failure: true
    # An older copy helps too, because each install script replaces what is out of date.
    - uses: actions/cache@v6
      with:
        path: .tools
        key: tools-${{ runner.os }}-${{ runner.arch }}-${{ github.job }}-${{ inputs.key }}-${{ hashFiles('scripts/*/package-lock.json', 'scripts/install/*') }}
        restore-keys: tools-${{ runner.os }}-${{ runner.arch }}-${{ github.job }}-${{ inputs.key }}-
