// The compiled files of the program. The page loads each of them once, and gives them to its workers.

/** By the names of their files. */
export const modules = new Map();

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
  const response = await fetch(PROGRAM.files[name].address);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  modules.set(name, await WebAssembly.compileStreaming(watched(response, advance)));
  return modules.get(name);
}
