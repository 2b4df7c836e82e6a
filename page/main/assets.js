// Where the page finds its other files. page/bundle.js defines EMBEDDED for outage.html, which contains them.

/* global EMBEDDED */
// @ts-expect-error Only the bundler declares it.
const embedded = /** @type {{worker: string, fontUrl: string, articlesUrl: string} | undefined} */ (typeof EMBEDDED === 'object' ? EMBEDDED : undefined);

/** Browsers start no worker from a file's address, but they do from a blob. */
export const WORKER_URL = embedded ? URL.createObjectURL(new Blob([embedded.worker], {type: 'text/javascript'})) : 'worker.js';
export const FONT_URL = embedded?.fontUrl ?? 'hangul.woff2';
export const EMBEDDED_ARTICLES = embedded?.articlesUrl;
