// What the field, the controls, the terminal's description and the notice about wide screens say.
import {language} from './words.js';

const WORDS = {
  terminal: ['outage terminal', 'outage 터미널'],
  leaving: ['Press Shift+Tab to leave the terminal and reach its buttons.', '터미널에서 나가 화면의 버튼으로 이동하려면 Shift+Tab을 누르세요.'],
  previous: ['Back', '이전'],
  next: ['Next', '다음'],
  up: ['Up', '위로'],
  down: ['Down', '아래로'],
  menu: ['Menu', '메뉴'],
  help: ['Help', '도움말'],
  field: ['Text', '입력'],
  typeNumber: ['Type a number', '숫자 입력'],
  typeText: ['Tap to type', '눌러서 입력'],
  wide: ['Scroll sideways, or open this screen on a laptop.', '옆으로 스크롤하거나 노트북에서 여세요.'],
  sendLink: ['Send link', '링크 보내기'],
};

/** @param {keyof typeof WORDS} word */
export function sayInput(word) {
  return WORDS[word][language === 'ko' ? 1 : 0];
}
