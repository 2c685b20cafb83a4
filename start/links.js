// Some hosts, such as S3, have no directory index. There, each page's URL names its file, and so must its links.

/** What leads to a page of Quorum from the folder of the site. */
const folders = /^((questions|lessons|glossary)\/([\w-]+\/)?)?$/;

/** Adds `index.html` to links to folders, if this page's URL names a file. `site` is the site's base URL. */
export function nameFiles(site) {
  if (!location.pathname.endsWith('.html')) return;
  const mend = ({ target }) => {
    const link = target.closest?.('a[href]');
    const [address] = link?.href.split?.(/[?#]/) ?? [];
    if (!address?.startsWith(site) || !folders.test(address.slice(site.length))) return;
    link.setAttribute('href', link.getAttribute('href').replace(/\/(?=[?#]|$)/, '/index.html'));
  };
  // Links come and go, so each is mended just before it is followed, copied or opened in a tab.
  for (const kind of ['pointerdown', 'focusin', 'click']) addEventListener(kind, mend, true);
}
