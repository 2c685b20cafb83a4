// Constants that the build defines for the service worker: see scripts/assemble.mjs.

/** The id of the release. */
declare const RELEASE: string;
/** The URLs of the files that the app needs offline. */
declare const FILES: string[];
