// The compiled files of the program. The page loads each of them once, and gives them to its workers.

/** By the names of their files. */
export const modules = new Map();

let loadDependency = async () => {};

/**
 * Makes each module that is requested from now on wait for `load`, and fail if that fails.
 * @param {() => Promise<void>} load
 */
export function loadWithModules(load) {
  loadDependency = load;
}

/** A response while it is loaded. The server need not know its type. */
function watched(response, advance) {
  const count = new TransformStream({
    transform(part, controller) {
      advance(part.length);
      controller.enqueue(part);
    },
  });
  return new Response(response.body.pipeThrough(count), { headers: { 'content-type': 'application/wasm' } });
}

/** The module of the file with this name. `advance` is called with the number of bytes that have arrived. */
export async function compiled(name, advance = () => {}) {
  if (modules.has(name)) return modules.get(name);
  const [response] = await Promise.all([fetch(PROGRAM.files[name].address), loadDependency()]);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  modules.set(name, await WebAssembly.compileStreaming(watched(response, advance)));
  return modules.get(name);
}
