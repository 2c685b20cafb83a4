// Which chunks of the program a page begins with. They are loaded beside the first one. The program asks for the others
// later: see src/ui/pages/chunk_loading.rs. PROGRAM has the files of each chunk: scripts/program.mjs fills it in.

/** What the workbench needs. */
export const tools = ['lesson', 'workbench'];

/** The names of the chunks for the route, which start/head.js has put on the root element. */
export function firstChunks() {
  const wishes = new URLSearchParams(location.search);
  const { playground, opens } = document.documentElement.dataset;
  const shown = wishes.get('show');
  const showsLogs = wishes.get('view') === 'logs';
  let names = { incident: [...tools, 'incident'], proofs: ['teacher'], lesson: ['lesson'], 'log-editor': ['editor'] }[opens] ?? tools;
  if (playground) names = wishes.has('experiment') || showsLogs ? ['playground', 'explore'] : ['playground'];
  else if (opens === 'embedded') names = ['controls', shown.includes('timeline') && 'workbench', shown.includes('console') && 'console'].filter(Boolean);
  // This lesson uses `start logs`. Other such lessons request the chunk once their text has arrived.
  if (wishes.get('lesson') === 'reading-logs') names = [...names, 'editor', 'logs'];
  else if (showsLogs) names = [...names, 'logs'];
  return document.documentElement.lang === 'en' ? names : [...names, 'translations'];
}

/** The names of the files of these chunks, after that of the first one. A program in one piece has no others. */
export const filesOf = (chunks) => [...new Set(['program', ...chunks.flatMap((name) => PROGRAM.chunks[name] ?? [])])];
