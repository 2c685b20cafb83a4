// The poster: a picture of a cluster that loads the app when it is clicked. src/ui/prerender/stage_placeholder.rs draws it.

import { courseLink, element } from './dom.js';
import { hasRun, hasScenario } from './route.js';
import { say } from './words.js';

/**
 * Redraws the links between the members: dashed and faint if they are cut, and bold otherwise.
 * @param {Element} picture
 * @param {string[]} cuts pairs of member positions, such as `13`
 */
function drawCutLinks(picture, cuts) {
  const members = [...picture.querySelectorAll('.ring-placeholder > [class]')];
  const points = members.map((member) => ['x', 'y'].map((axis) => parseFloat(member.getAttribute(axis) ?? '')).join(' '));
  const links = points.flatMap((to, j) => points.slice(0, j).map((from, i) => ({ line: `M${from}L${to}`, isCut: cuts.includes(`${i + 1}${j + 1}`) })));
  const intact = element('.links', picture);
  const cut = /** @type {SVGElement} */ (intact.cloneNode());
  intact.before(cut);
  for (const path of [intact, cut]) path.setAttribute('d', links.filter(({ isCut }) => isCut === (path === cut)).map(({ line }) => line).join(''));
  intact.style.cssText = 'stroke: var(--ink2); stroke-width: 3';
  cut.style.cssText = 'stroke: var(--bad); stroke-dasharray: 4 8';
}

/**
 * Shows the poster that the URL asks for.
 * @param {URLSearchParams} parameters
 * @param {() => void} loadApp
 */
export function showPoster(parameters, loadApp) {
  const [, roles, cuts] = /^([Lfcx]{1,9})((?:-\d\d)*)$/.exec(parameters.get('poster') ?? '') ?? [];
  const isRun = hasRun(location.hash) || hasScenario(location);
  const link = courseLink(parameters.get('lesson'));
  const { content } = /** @type {HTMLTemplateElement} */ (element('#posters'));
  const picture = element(`[data-members="${roles?.length ?? link?.dataset.members ?? 5}"]`, content) ?? content.lastElementChild;
  if (roles) picture.querySelectorAll('.ring-placeholder > [class]').forEach((member, i) => member.setAttribute('class', roles[i]));
  if (cuts) drawCutLinks(picture, cuts.split('-'));
  // The default picture, five healthy members, may be untrue of this run.
  if (isRun && !roles) element('.ring-placeholder', picture).remove();
  const caption = document.createElement('span');
  caption.textContent = link?.querySelector(`[lang="${document.documentElement.lang}"]`)?.textContent ?? parameters.get('title') ?? say(isRun ? 'open-run' : 'start');
  const button = Object.assign(document.createElement('button'), { id: 'poster' });
  button.append(picture, caption);
  button.addEventListener('click', () => {
    button.remove();
    loadApp();
  });
  document.body.append(button);
}
