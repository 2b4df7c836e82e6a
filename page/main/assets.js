// Where the page finds its other files. page/bundle.js defines EMBEDDED for outage.html, which contains them.

/* global EMBEDDED */
// @ts-expect-error Only the bundler declares it.
const embedded = /** @type {{worker: string, fontUrl: string, articles: Record<string, string>} | undefined} */ (typeof EMBEDDED === 'object' ? EMBEDDED : undefined);

/** Browsers start no worker from a file's address, but they do from a blob. @param {string} script */
function createWorkerUrl(script) {
  const program = document.getElementById('packed-program')?.textContent;
  return URL.createObjectURL(new Blob([`const EMBEDDED_PROGRAM = "${program}";`, script], {type: 'text/javascript'}));
}

export const WORKER_URL = embedded ? createWorkerUrl(embedded.worker) : 'worker.js';
export const FONT_URL = embedded?.fontUrl ?? 'hangul.woff2';
export const EMBEDDED_ARTICLES = embedded?.articles;
