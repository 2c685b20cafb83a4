// Trunk's post-build hook (Trunk.toml). The staging folder has index.html and the output of wasm-bindgen, as in `make build`.

import { assemble } from './assemble.mjs';
import { run, steps } from './steps.mjs';

const { TRUNK_STAGING_DIR: folder = '', TRUNK_PROFILE: profile } = process.env;
await steps(async () => {
  await run('scripts/install/node-tools', []);
  await assemble(folder, profile === 'release');
});
