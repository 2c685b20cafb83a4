/**
 * Turns the page's `quorum` code blocks into embeds, including those that are added later, and defines `<quorum-cluster>`.
 * Only the first call has an effect, and none has on a server.
 *
 * @param options.home The URL of Quorum's folder on your site, such as `/quorum/`.
 */
export function embedBlocks(options: { home: string }): void;
