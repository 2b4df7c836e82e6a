// node page/shorten.js FOLDER: takes comments, blanks and long names out of the page's scripts, and comments out of its styles.
// Copyright notices stay.
import {readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {argv} from 'node:process';
import {minify} from 'terser';

const NOTICE = /copyright/i;

for (const folder of [argv[2], join(argv[2], 'main')]) {
  for (const name of readdirSync(folder).filter(name => /\.(js|css)$/.test(name))) {
    const path = join(folder, name), text = readFileSync(path, 'utf8');
    if (name.endsWith('.css')) writeFileSync(path, text.replace(/\/\*[^]*?\*\//g, comment => (NOTICE.test(comment) ? comment : '')).replace(/^\s+/gm, ''));
    else writeFileSync(path, (await minify(text, {module: name !== 'worker.js', toplevel: true, format: {comments: NOTICE}})).code);
  }
}
