// Reads the files of a project's folder that `outage FOLDER` may need. The types and the limits
// follow lab/tools/import/common/project.c, plus the files that a Compose file can mount or include.
import {leaveAddress} from './lab.js';
import {showNotice} from './notice.js';
import {SKIPPED} from './skipped-folders.js';
import {say} from './words.js';

const ROOT = '/tmp/project'; // It is outside the home folder, so nothing in it is stored.
const MAX_DEPTH = 40;
const MAX_ENTRIES = 50_000;
const MAX_FILE_BYTES = 1 << 20;
const MAX_BYTES = 256 << 20;
const READABLE = /\.(ya?ml|properties|java|kts?|gradle|conf|cnf|cfg|ini|inc|template|env|toml)$|^(pom\.xml|outage\.lab|puma\.rb|gunicorn\.conf\.py|\.gitignore|\.gitmodules)$|^(Dockerfile|\.env)/;

/** @typedef {{path: string, file?: () => Promise<File>}} Entry A path below the project. A folder has no file. */

/** A Java package may be called `out`, so nothing below src/main is skipped. @param {string[]} folders */
function isSkipped(folders) {
  return folders.length > MAX_DEPTH ||
    folders.some((name, at) => (SKIPPED.get(name) ?? name.startsWith('.')) &&
      !`${folders.slice(0, at).join('/')}/`.includes('src/main/'));
}

/** @param {FileSystemDirectoryEntry} folder @param {string[]} parents @returns {AsyncGenerator<Entry>} */
async function* walk(folder, parents) {
  const reader = folder.createReader();
  for (;;) {
    /** @type {FileSystemEntry[]} A browser returns a large folder in batches. */
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!batch.length) return;
    for (const entry of batch) {
      const names = [...parents, entry.name], path = names.join('/');
      if (entry.isFile) {
        yield {path, file: () => new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))};
      } else {
        yield {path};
        if (!isSkipped(names)) yield* walk(/** @type {FileSystemDirectoryEntry} */ (entry), names);
      }
    }
  }
}

/** @param {string} name @param {AsyncIterable<Entry> | Entry[]} entries */
async function openProject(name, entries) {
  const folder = `${ROOT}/${name}`;
  /** @type {import('./program.js').Files} */
  const files = {};
  let count = 0, bytes = 0;
  try {
    for await (const entry of entries) {
      const file = READABLE.test(entry.path.slice(entry.path.lastIndexOf('/') + 1)) ? await entry.file?.() : undefined;
      // One byte past the limit is enough for the program to report that the file is too large.
      const content = file?.slice(0, MAX_FILE_BYTES + 1);
      bytes += content?.size ?? 0;
      if (++count > MAX_ENTRIES || bytes > MAX_BYTES) return showNotice({title: say('notRead', name), words: say('folderTooLarge')});
      if (content) files[`${folder}/${entry.path}`] = new Uint8Array(await content.arrayBuffer());
    }
  } catch (error) {
    return showNotice({title: say('notRead', name), text: String(error)});
  }
  if (!Object.keys(files).length) return showNotice({title: say('notRead', name), words: say('noProject')});
  await leaveAddress({folder, files});
}

/** @param {FileSystemDirectoryEntry} folder */
export function takeDroppedFolder(folder) {
  return openProject(folder.name, walk(folder, []));
}

/** @param {File[]} files Everything below the folder, as an input with `webkitdirectory` lists it. */
export async function takeChosenFolder(files) {
  if (!files.length) return;
  await openProject(files[0].webkitRelativePath.split('/')[0], files.flatMap(file => {
    const names = file.webkitRelativePath.split('/').slice(1);
    return isSkipped(names.slice(0, -1)) ? [] : [{path: names.join('/'), file: async () => file}];
  }));
}
