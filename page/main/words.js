// What the page itself says, in English and Korean, and which of the two is in use.

const WORDS = {
  title: ['outage', 'outage · 장애 연습실'],
  loading: ['Loading the lab', '연습실을 불러오는 중'],
  keyboard: ['Keyboard', '키보드'],
  open: ['Open a file', '파일 열기'],
  export: ['Export progress', '진도 내보내기'],
  import: ['Import progress', '진도 가져오기'],
  licenses: ['Licenses', '라이선스'],
  dropping: [
    'Drop a compose file, redis.conf, sentinel.conf, haproxy.cfg, a .lab file or exported progress',
    'compose 파일, redis.conf, sentinel.conf, haproxy.cfg, .lab 파일, 내보낸 진도 파일을 놓으세요'],
  close: ['Close', '닫기'],
  again: ['Start again', '다시 시작'],
  home: ['Go to the home screen', '처음 화면으로'],
  ended: ['The lab has ended', '연습실을 종료했습니다'],
  notOpened: ['The lab cannot open this', '열 수 없습니다'],
  crashed: ['The lab stopped with an error', '오류가 나서 연습실이 멈췄습니다'],
  notLoaded: ['The lab could not be loaded', '연습실을 불러오지 못했습니다'],
  notLoadedHelp: ['Check your connection, then start again.', '네트워크 연결을 확인한 뒤 다시 시작하세요.'],
  noWasm: ['This browser cannot run the lab', '이 브라우저에서는 연습실을 실행할 수 없습니다'],
  noWasmHelp: [
    'The lab needs WebAssembly and Web Workers. Turn them on, or use a current Chrome, Edge, Firefox or Safari.',
    'WebAssembly와 Web Worker가 필요합니다. 이 기능을 켜거나 최신 Chrome, Edge, Firefox, Safari를 쓰세요.'],
  storageRefused: [
    'This browser does not let the page store data. Your progress lasts until you close this tab: export it first.',
    '브라우저가 데이터 저장을 허용하지 않습니다. 탭을 닫으면 진도가 사라지니 먼저 내보내세요.'],
  storageFull: [
    'The browser\'s storage is full, so new progress and files are not saved. Free some space, or export your progress.',
    '브라우저 저장 공간이 가득 차서 새 진도와 파일을 저장하지 못했습니다. 공간을 비우거나 진도를 내보내세요.'],
  link: ['This link opens your run', '이 링크로 지금 실행을 열 수 있습니다'],
  linkHelp: [
    'Whoever opens it sees the same run and can go on from there.',
    '링크를 연 사람은 같은 실행을 보고 이어서 할 수 있습니다.'],
  copy: ['Copy the link', '링크 복사'],
  copyYourself: ['The browser did not copy it. Select the link and copy it.', '복사하지 못했습니다. 링크를 선택해서 직접 복사하세요.'],
  forChat: ['For the chat', '채팅창에 보낼 내용'],
  copyText: ['Copy', '복사'],
  selectYourself: ['The browser did not copy it. Select the text and copy it.', '복사하지 못했습니다. 선택해서 직접 복사하세요.'],
  notExported: ['The progress was not exported', '진도를 내보내지 못했습니다'],
  imported: ['The progress was imported', '진도를 가져왔습니다'],
  importedHelp: ['The lab shows it after its next start.', '연습실을 다시 시작하면 보입니다.'],
  notImported: ['The progress was not imported', '진도를 가져오지 못했습니다'],
  becameWorld: ['{} is a world now', '{} 파일로 세계를 만들었습니다'],
  remarks: ['The import left out or changed this:', '가져오면서 빼거나 바꾼 내용입니다.'],
  notRead: ['{} cannot be opened', '{} 파일을 열 수 없습니다'],
  tooLarge: ['A file may have 32 MiB at most.', '파일은 32 MiB까지 열 수 있습니다.'],
  noFolder: ['Choose files, not a folder.', '폴더 대신 파일을 고르세요.'],
};

/** @typedef {keyof typeof WORDS} Word */
/** @typedef {'en' | 'ko'} Language */

const KEY = 'outage-language';

/** @type {Language} */
export let language = navigator.language.toLowerCase().startsWith('ko') ? 'ko' : 'en';

/** @param {Word} word @param {string} [name] stands for the {} */
export function say(word, name = '') {
  return WORDS[word][language === 'ko' ? 1 : 0].replace('{}', () => name);
}

/** Fills every element that names a word. */
export function showWords() {
  document.documentElement.lang = language;
  document.title = say('title');
  for (const element of document.querySelectorAll('[data-word]'))
    element.textContent = say(/** @type {Word} */ (element.getAttribute('data-word')));
}

/** Takes the language of the last visit, if there was one. */
export function recallLanguage() {
  try {
    const kept = localStorage.getItem(KEY);
    if (kept === 'en' || kept === 'ko') language = kept;
  } catch {
    // No storage: the browser's language stays.
  }
}

/** @param {Language} chosen */
export function chooseLanguage(chosen) {
  if (chosen === language) return;
  language = chosen;
  showWords();
  try {
    localStorage.setItem(KEY, chosen);
  } catch {
    // No storage: the choice lasts for this visit.
  }
}
