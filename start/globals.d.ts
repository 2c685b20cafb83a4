// The data that the build passes to the loader and the service worker: see scripts/assemble.mjs.

/** The id of the release. */
declare const RELEASE: string;
/** The URLs of the files that the app needs offline. */
declare const FILES: string[];

/** The app's files. `script`, `worker` and `style` are URLs. */
interface Manifest extends Record<'script' | 'worker' | 'style', string> {
  /** The URL and the size of each Wasm file, by its name. The first module is `program`. */
  files: Record<string, { address: string, bytes: number }>;
  /** The names of each chunk's files, including those of the chunks that it needs. */
  chunks: Record<string, string[]>;
  /** See src/ui/prerender/preloads.rs. */
  preloads: [condition: string, chunk: string][];
}
