// For emcc: the functions of lab/tui/term/page/page.h that the lab calls.  page/worker.js has them, as `worker`.
// An address above 2 GiB comes as a negative number.
addToLibrary({
  // Emscripten calls onExit only if this is false. EXIT_RUNTIME would also close the files, which the page still reads.
  $noExitRuntime: false,
  worker_timer: function (timer, everyMs) {
    Module.worker.timer(timer, everyMs);
  },
  worker_drop_keys: function () {
    Module.worker.dropKeys();
  },
  worker_show: function (text, bytes) {
    Module.worker.show(UTF8ToString(text >>> 0, bytes));
  },
  worker_link: function (url) {
    Module.worker.link(UTF8ToString(url >>> 0));
  },
  worker_copy: function (text) {
    Module.worker.copy(UTF8ToString(text >>> 0));
  },
  worker_download: function (path) {
    Module.worker.download(UTF8ToString(path >>> 0));
  },
  worker_unsaved: function (unsaved) {
    Module.worker.unsaved(unsaved !== 0);
  },
  worker_compose__deps: ['malloc'],
  worker_compose: function (text, bytes, composedBytes) {
    const signs = new TextDecoder('utf-8', { ignoreBOM: true }).decode(HEAPU8.slice(text >>> 0, (text >>> 0) + bytes));
    const composed = new TextEncoder().encode(signs.normalize('NFC'));
    const at = _malloc(composed.length + 1) >>> 0;
    if (at) HEAPU8.set(composed, at);
    HEAPU32[composedBytes >>> 2] = composed.length;
    return at;
  },
  // This replaces lab/base/files/utf16.c, because iconv would add its tables to the download.
  utf16_decode__deps: ['malloc'],
  utf16_decode: function (text, bytes) {
    const encoded = HEAPU8.slice(text >>> 0, (text >>> 0) + HEAPU32[bytes >>> 2]);
    let decoded;
    try {
      decoded = new TextDecoder(encoded[0] === 0xff ? 'utf-16le' : 'utf-16be', { fatal: true }).decode(encoded);
    } catch (invalid) {
      return 0;
    }
    const utf8 = new TextEncoder().encode(decoded + '\0');
    const at = _malloc(utf8.length) >>> 0;
    if (!at) return 0;
    HEAPU8.set(utf8, at);
    HEAPU32[bytes >>> 2] = utf8.length - 1;
    return at;
  },
  worker_state_begin: function () {
    Module.worker.beginState();
  },
  worker_state: function (json) {
    Module.worker.state(UTF8ToString(json >>> 0));
  },
  worker_exit: function (status) {
    Module.worker.exit(status);
  },
});
