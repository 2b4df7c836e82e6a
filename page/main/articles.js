// Links the running lab to the static page of what it shows. outage.html has no such pages.
import {onState} from './state.js';

/** @param {import('./state.js').State} state */
function getArticleUrl({language, article}) {
  return `lessons/${language}/${encodeURIComponent(article || 'index')}.html`;
}

export function followArticles() {
  const link = document.getElementById('articles');
  onState(state => link?.setAttribute('href', getArticleUrl(state)));
}
