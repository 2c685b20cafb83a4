// What the command of the npm package says about where the page is.

/** Networks that exist only inside a computer: those of containers and of virtual machines. */
const inner = /^(docker|br-|veth|virbr|vboxnet|vmnet|podman|cni|lxc|lxd)/i;

/** The lines that tell the addresses. `networks` is what `os.networkInterfaces()` returns. */
export function addresses(port, isPrivate, networks) {
  const own = `Quorum is at http://127.0.0.1:${port}/`;
  if (isPrivate) return [own, 'Only this computer can open it.'];
  const others = Object.entries(networks)
    .filter(([name]) => !inner.test(name))
    .flatMap(([name, all]) => all
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address }) => `Others in your network open http://${address}:${port}/ (${name})`));
  return [own, ...(others.length > 0 ? others : ['This computer is in no network. To let others open the page, join one and start again.'])];
}
