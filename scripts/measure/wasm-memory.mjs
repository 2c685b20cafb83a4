// Gives a benchmark access to the app's Wasm memory.

/** Runs in the page. Keeps the app's Wasm memory in `window.wasmMemory`. */
export function exposeWasmMemory() {
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const original = Reflect.get(WebAssembly, name);
    Reflect.set(WebAssembly, name, async (/** @type {unknown[]} */ ...args) => {
      const result = await original(...args);
      const { memory } = (result.instance ?? result).exports;
      if (memory) Object.assign(window, { wasmMemory: memory });
      return result;
    });
  }
}
