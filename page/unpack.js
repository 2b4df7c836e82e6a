// Starts outage.html, whose script is compressed. The content security policy has the hash of the unpacked script.
import {decodeBase85} from './base85.js';
import {XzReadableStream} from './xz.js';
import {showNoWasmNotice} from './main/notice.js';
import {recallLanguage, showWords} from './main/words.js';

async function runPackedScript() {
  const packed = new Blob([decodeBase85(document.getElementById('packed-script')?.textContent ?? '')]);
  const text = await new Response(new XzReadableStream(packed.stream())).text();
  document.head.append(Object.assign(document.createElement('script'), {type: 'module', text}));
}

recallLanguage();
showWords();
// The xz decoder itself needs WebAssembly.
if (typeof WebAssembly === 'object') runPackedScript();
else showNoWasmNotice();
