// The words around the text of a lesson or an experiment.

/** @typedef {'en' | 'ko'} Language */

/** @type {Language[]} */
export const LANGUAGES = ['en', 'ko'];

const en = {
  name: 'English',
  locale: 'en_US',
  topics: 'All topics',
  otherLessons: 'Other lessons',
  about: 'Inject faults into a simulated backend and see what it loses. Each lesson asks for your guess, runs the simulation and explains the result.',
  openLab: 'Open the lab',
  facts: 'Scenario',
  code: 'Code',
  question: 'Question',
  start: 'Start the lesson',
  startNote: 'The simulation runs in your browser. You do not need to install anything or sign up.',
  answer: 'Answer',
  spoiler: 'Show the explanation (reveals the answer)',
  screen: 'A screenshot of the lab',
  mainAnswer: 'Answer',
  otherAnswers: 'Other answers',
  option: 'Option, and what it suits',
  tradeoffsLegend: '✓ marks a good result, ! a tight one, and × a failure. Each figure opens its simulated run.',
  typeNumbers: 'Enter your own numbers',
  openExperiment: 'Try it in the lab',
  tryIt: 'Try it',
  takeaways: 'Takeaways',
  startTour: 'Start',
  topicLessons: 'Lessons',
  skipTour: 'Skip to the question',
  startsWithOwnTour: 'The lesson starts with a short tour of the normal case.',
  startsWithTour: (/** @type {string} */ link) => `The lesson starts with a short tour of ${link}.`,
  summary: (/** @type {number} */ minutes) => `About ${minutes} min`,
};

/** @type {typeof en} */
const ko = {
  name: '한국어',
  locale: 'ko_KR',
  topics: '전체 주제',
  otherLessons: '그 밖의 강의',
  about: '시뮬레이션한 백엔드에 장애를 주입하고 무엇이 유실되는지 확인합니다. 강의마다 결과를 먼저 예측하고, 시뮬레이션을 실행한 뒤 해설을 읽습니다.',
  openLab: '실습 시작',
  facts: '상황',
  code: '코드',
  question: '문제',
  start: '강의 시작',
  startNote: '시뮬레이션은 브라우저에서 실행됩니다. 설치나 회원 가입은 필요하지 않습니다.',
  answer: '정답',
  spoiler: '해설 보기 (정답 포함)',
  screen: '실습 화면',
  mainAnswer: '답변',
  otherAnswers: '다른 답변',
  option: '선택지와 적합한 경우',
  tradeoffsLegend: '✓는 좋은 결과, !는 빠듯한 결과, ×는 실패입니다. 수치를 누르면 해당 시뮬레이션이 열립니다.',
  typeNumbers: '내 수치 입력하기',
  openExperiment: '실험 열기',
  tryIt: '실험',
  takeaways: '핵심 정리',
  startTour: '시작',
  topicLessons: '강의',
  skipTour: '질문으로 건너뛰기',
  startsWithOwnTour: '강의는 정상 동작을 짧게 둘러보며 시작합니다.',
  startsWithTour: link => `강의는 ${link} 실험을 짧게 둘러보며 시작합니다.`,
  summary: minutes => `약 ${minutes}분`,
};

export const WORDS = {en, ko};
