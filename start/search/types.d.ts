// The data of the site search. scripts/site/search.mjs produces it, and the files of this folder read it.

type SearchKind = 'glossary' | 'faq' | 'lesson' | 'puzzle' | 'figure' | 'experiment' | 'scenario' | 'tool';

/** The texts of the dialog. src/ui/prerender/search.rs lists them, except for `tool`, which is in scripts/site/search-tools.json. */
type SearchLabels = Record<SearchKind | 'title' | 'placeholder' | 'hint' | 'loading' | 'failed' | 'retry' | 'close' | 'found' | 'none'
  | 'matches' | 'step' | 'minutes' | 'tryIt', string>;

/** A page, or one step of a lesson. */
interface SearchDocument {
  kind: SearchKind;
  /** The page's name in its URL, or a term's anchor. */
  name: string;
  title: string;
  /** The number of the lesson's step, from 1. */
  step?: number;
  minutes?: number;
  /** A definition, a short answer or a description. */
  summary?: string;
  /** The text from which a snippet may be taken. */
  text?: string;
  /** Text that is searched but never shown, because it is no statement of fact or would give a puzzle away. */
  hidden?: string;
  keywords?: string[];
  /** The query string that opens a tool. */
  appQuery?: string;
}

/** The contents of a language's index file. */
interface SearchData {
  language: string;
  /** Without `hidden`. A document's position is its id in the index. */
  documents: SearchDocument[];
  index: import('minisearch').AsPlainObject;
}

/** A piece of a snippet. */
interface SnippetPart {
  text: string;
  isMatch: boolean;
}

interface SearchResult {
  document: SearchDocument;
  /** The query string with which the app opens the document. Absent for a glossary term. */
  appQuery?: string;
  snippet: SnippetPart[];
  /** The keyword that explains the match, if the title and the snippet don't. */
  keyword?: string;
}

type Search = (query: string) => SearchResult[];

/** The contents of a page's `#site-search-config`. URLs are relative to the page. */
interface SearchConfig {
  engine: string;
  /** By language tag. */
  languages: Record<string, { index: string, labels: SearchLabels }>;
}

// The stemmers' packages are not in a node_modules folder above this one.
declare module 'porter2' {
  export function stem(word: string): string;
}

declare module '@orama/stemmers/portuguese' {
  export function stemmer(word: string): string;
}
