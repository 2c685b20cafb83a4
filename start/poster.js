// The poster: a picture of a cluster that loads the app when it is clicked. src/ui/prerender/stage_placeholder.rs draws it.

import { courseLink, element } from './dom.js';
import { say } from './words.js';

/**
 * Shows the poster that the URL asks for.
 * @param {URLSearchParams} parameters
 * @param {() => void} loadApp
 */
export function showPoster(parameters, loadApp) {
  const roles = /^[Lfcx]{1,9}$/.exec(parameters.get('poster') ?? '')?.[0];
  const link = courseLink(parameters.get('lesson'));
  const { content } = /** @type {HTMLTemplateElement} */ (element('#posters'));
  const picture = element(`[data-members="${roles?.length ?? link?.dataset.members ?? 5}"]`, content) ?? content.lastElementChild;
  if (roles) picture.querySelectorAll('.ring-placeholder > [class]').forEach((member, i) => member.setAttribute('class', roles[i]));
  const caption = document.createElement('span');
  caption.textContent = link?.querySelector(`[lang="${document.documentElement.lang}"]`)?.textContent ?? parameters.get('title') ?? say('start');
  const button = Object.assign(document.createElement('button'), { id: 'poster' });
  button.append(picture, caption);
  button.addEventListener('click', () => {
    button.remove();
    loadApp();
  });
  document.body.append(button);
}
