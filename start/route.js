// The route that a URL names, which the loader needs before the app can tell it. `Location::parse` in src/ui/router decides the same,
// and tests/routes.txt tests both. The tests in src/ui/router also check this file's lists against the table of parameters.

/** The parameters that configure a run. Without a route, they open the workbench. */
const RUN_PARAMETERS = 'answers step at speed play view experiment paper compare poster title allow alone host'.split(' ');

/** @param {string} fragment */
export const hasRun = (fragment) => /[#&]r=/.test(fragment) && !/^#[lns]=/.test(fragment);

/** @param {{ search: string, hash: string }} url */
export const hasScenario = ({ search, hash }) => hash.startsWith('#s=') || (new URLSearchParams(search).has('scenario') && !hasRun(hash));

/**
 * @param {{ search: string, hash: string }} url
 * @param {boolean} isFramed
 * @returns {string} The result of `RouteId::name`.
 */
export function routeOf({ search, hash }, isFramed) {
  const parameters = new Map(new URLSearchParams(search));
  const has = (/** @type {string} */ name) => parameters.has(name);
  const workbench = has('workbench') && has('member') ? 'member' : 'workbench';
  if (hash.startsWith('#l=') || (has('lesson') && !hasRun(hash))) return parameters.get('workbench') === 'lesson' ? workbench : 'lesson';
  if (has('logs') && !hasRun(hash)) return 'log-editor';
  if (has('incident')) return 'incident';
  if (has('proofs')) return 'proofs';
  if (has('notes')) return 'notes';
  if (parameters.get('show')?.trim().split(/[, ]/).every((word) => /^(log|write|console|timeline|stage|play)?$/.test(word))) return 'embedded';
  if (['workbench', 'show', 'lesson', 'logs'].some(has)) return workbench;
  if (hasScenario({ search, hash })) return 'playground';
  if (has('playground')) return parameters.get('playground') === 'home' && !isFramed ? 'home' : 'playground';
  return isFramed || hasRun(hash) || RUN_PARAMETERS.some(has) ? 'workbench' : 'home';
}
