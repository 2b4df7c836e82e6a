// Links the running lab to the static page of what it shows. outage.html contains those pages, and shows them in a dialog.
import {EMBEDDED_ARTICLES} from './assets.js';
import {takeKeys} from './keyboard.js';
import {element} from './notice.js';
import {onState, state} from './state.js';
import {say} from './words.js';

const getArticlePath = () => `lessons/${state.language}/${encodeURIComponent(state.article || 'index')}.html`;

/** @param {Record<string, string>} articles */
function listenToEmbeddedLinks(articles) {
  const dialog = document.body.appendChild(Object.assign(document.createElement('dialog'), {id: 'article'}));
  const close = document.createElement('button');
  /** Each page is a document of its own, whose policy forbids scripts. @param {string} path */
  const show = path => {
    // Reusing a frame would add entries to the browser's history.
    const frame = Object.assign(document.createElement('iframe'), {title: say('articles'), srcdoc: articles[path]});
    frame.addEventListener('load', () => {
      frame.contentDocument?.addEventListener('click', followLink);
      frame.contentDocument?.addEventListener('keydown', event => event.key === 'Escape' && dialog.close());
      frame.contentWindow?.focus();
    });
    close.textContent = say('close');
    dialog.setAttribute('aria-label', say('articles'));
    dialog.replaceChildren(close, frame);
    if (!dialog.open) dialog.showModal();
  };
  /** @param {Event} event */
  const followLink = event => {
    const path = /** @type {Element} */ (event.target).closest('a')?.getAttribute('href');
    if (!path) return;
    event.preventDefault();
    if (path.startsWith('#')) {
      dialog.close();
      location.hash = path;
    } else {
      show(path);
    }
  };
  element('articles').addEventListener('click', event => {
    event.preventDefault();
    show(getArticlePath());
  });
  close.addEventListener('click', () => dialog.close());
  addEventListener('popstate', () => dialog.close());
  dialog.addEventListener('close', takeKeys);
}

export function followArticles() {
  if (EMBEDDED_ARTICLES) listenToEmbeddedLinks(EMBEDDED_ARTICLES);
  else onState(() => element('articles').setAttribute('href', getArticlePath()));
}
