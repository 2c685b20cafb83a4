import { say } from './words.js';

/** Shows why the Wasm module could not be loaded. A newer release may have removed its file. */
export function failed(error) {
  const line = document.querySelector('.loading');
  line.classList.add('error');
  if (!line.querySelector('main')) line.setAttribute('role', 'main');
  line.querySelector(':scope > [role=status] h1').textContent = 'Quorum';
  const alert = line.querySelector(':scope > [role=alert]');
  alert.textContent = say('failed').replace('{why}', () => error?.message ?? error);
  // A code block's iframe is hidden until it has started: see embed/blocks/diagnosis.js.
  if (self !== parent) parent.postMessage({ quorum: 1, event: 'error', message: alert.textContent }, '*');
  if (error?.message === say('old')) return;
  alert.append(' ', Object.assign(document.createElement('button'), { className: 'btn', textContent: say('again'), onclick: () => location.reload() }));
  // The button is last in the tab order. An iframe must not take the focus from its host page.
  if (self === parent) alert.lastChild.focus();
}
