// Downloads, compiles and instantiates the Wasm files.

/** @type {Map<string, WebAssembly.Module>} The compiled files by their names. The page passes them to its workers. */
export const modules = new Map();
/** @type {Map<string, Promise<unknown>>} Chunks share files, and a second instance of one would reset its static variables. */
const instances = new Map();
/** Filled in by the page, the worker or the build before the app starts. */
export const manifest = /** @type {Manifest} */ ({});

/** @type {(name: string, onProgress?: (bytes: number) => void) => Promise<WebAssembly.Module>} */
export async function compile(name, onProgress) {
  const url = manifest.files[name].address;
  const { ok, status, statusText, body } = await fetch(url);
  if (!ok || !body) throw new Error(`${status} ${statusText}`);
  // quorum.html contains the files as gzip.
  const bytes = url.startsWith('data:') ? body.pipeThrough(new DecompressionStream('gzip')) : body;
  const counter = new TransformStream({
    transform(part, controller) {
      onProgress?.(part.length);
      controller.enqueue(part);
    },
  });
  // The server need not know the type.
  const module = await WebAssembly.compileStreaming(new Response(bytes.pipeThrough(counter), { headers: { 'content-type': 'application/wasm' } }));
  modules.set(name, module);
  return module;
}

/**
 * Returns the function that wasm-split imports to load a chunk. It reports its success to a callback in the function table.
 * @type {(chunk: string, getExports: () => WebAssembly.Exports) => (callback: number, data: number) => Promise<void>}
 */
export const chunkLoader = (chunk, getExports) => async (callback, data) => {
  /** @param {string} name */
  const instantiate = async (name) => WebAssembly.instantiate(modules.get(name) ?? await compile(name), { __wasm_split: getExports() });
  const isLoaded = await Promise.all(manifest.chunks[chunk].map((name) => {
    if (!instances.has(name)) instances.set(name, instantiate(name).catch((error) => {
      instances.delete(name);
      // The browser itself logs a request that has failed.
      if (!(error instanceof TypeError)) console.error(error);
      throw error;
    }));
    return instances.get(name);
  })).then(() => true, () => false);
  /** @type {WebAssembly.Table} */ (getExports()['__indirect_function_table']).get(callback)(data, isLoaded);
};
