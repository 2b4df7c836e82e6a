// Decides what the first paint shows. page/inline.js puts this script into index.html, so it runs before anything else has loaded.
{
  // Browsers load no modules from a file's address, so a double click on index.html leads to the page that needs none.
  if (location.protocol === 'file:') location.replace(`outage.html${location.hash}`);

  const root = document.documentElement, [target, ...parameters] = location.hash.slice(1).split('&');
  root.classList.toggle('light', matchMedia('(prefers-color-scheme: light)').matches);
  root.classList.toggle('framed', window !== top);

  let language = parameters.find(parameter => parameter.startsWith('lang='))?.slice('lang='.length);
  try {
    language ??= localStorage.getItem('outage-language') ?? undefined; // page/main/words.js stores it.
  } catch {
    // Without storage, the browser's language applies.
  }
  language = (language ?? navigator.language).toLowerCase().startsWith('ko') ? 'ko' : 'en';

  // A link to a lesson or a meeting is about something else, and the answers could spoil its question.
  root.dataset.intro = target ? 'none' : language;
}
