// Reads the shipped lessons, so that no story quotes their wording.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {readStories} from '../../page/site/lesson.js';

/** The measured answers, by the question's name. They change with the simulation and not with the wording. */
const ANSWERS = {restarted: 0, unsaved: 42_000, issued: 200};

export const readLessonFile = path => readFileSync(new URL(`../../lessons/${path}`, import.meta.url), 'utf8');
const section = (text, name) => text.split(/^## /m).find(part => part.startsWith(`${name}\n`)).slice(name.length).trim();

const withoutMarkup = text => text.replace(/\*\*|`/g, '');

/** Returns the first words of a text, which are few enough not to be wrapped or cut. */
export const opening = text => /^.{1,20}(?= |$)/m.exec(withoutMarkup(text))[0];

/** Matches a text wherever a phone's screen wraps it. */
export const wrapped = text => new RegExp(withoutMarkup(text).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll(' ', '\\s+'));

function parseQuestion(lines) {
  const [line, answerLine] = lines.split('\n'), [, name, form] = line.split(' ');
  return {
    choice: form === 'choice' ? new RegExp(` ${answerLine.at(-1)}="([^"]*)"`).exec(line)[1] : undefined,
    text: /(?<= ")(?:[^"\\]|\\.)*(?=")/.exec(line.replace(/\w+="[^"]*"/g, ''))[0],
    button: /button="([^"]*)"/.exec(line)?.[1],
    get answer() {
      assert.ok(name in ANSWERS, `tests/page/lessons.mjs has no answer for the question "${name}"`);
      return ANSWERS[name];
    },
  };
}

/** Returns the key and the label of the Fix option that the lesson reveals as its solution. */
function parseSolution(vary) {
  const options = [...vary.matchAll(/^(.+?) {2}# (.+)$/gm)], command = /^reveal (.+)$/m.exec(vary)?.[1];
  const index = options.findIndex(option => option[1] === command);
  assert.ok(index >= 0, `no option runs ${command}`);
  return {key: `${index + 1}`, label: options[index][2]};
}

export function readLesson(folder, language = 'en') {
  const text = readLessonFile(`${folder}/${language}.md`);
  const header = key => new RegExp(`^${key}: (.*)$`, 'm').exec(text)[1];
  return {
    folder,
    title: header('title'),
    partTitle: header('part'),
    facts: section(text, 'brief'),
    questions: section(text, 'predict').match(/^predict .*\n.*/gm).map(parseQuestion),
    get solution() {
      return parseSolution(section(text, 'vary'));
    },
  };
}

export const FIRST_LESSON = readLesson('01-plug');
/** On a first start, home's card has this button. */
export const FIRST_BUTTON = /^tour button "([^"]*)"/m.exec(readLessonFile('experiments/persistence.lab'))[1];
export const FIRST_TOPIC = /^([^#|\n]+?) *\|/m.exec(readLessonFile('order'))[1];
/** Each topic's name, and the address of its story. */
export const STORIES = readStories(fileURLToPath(new URL('../../lessons', import.meta.url)));
