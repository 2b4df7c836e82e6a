/**
 * @typedef {{seq: number, clientId: string, sender: string,
 *   text: string, fetched?: boolean}} Entry
 */

/**
 * Shows each message of a room once, and in the order of seq.
 * @param {number} seq The last number that is already shown.
 * @param {(entry: Entry) => void} show
 * @param {() => void} onReset Removes the messages from the screen.
 */
export function createInbox(seq, show, onReset) {
  /** @type {Map<number, Entry>} */
  const ahead = new Map();
  /** @type {{seq: number, clientId?: string}} */
  let last = { seq };

  /** @param {Entry} entry */
  function receive(entry) {
    if (entry.seq > last.seq && !ahead.has(entry.seq)) {
      ahead.set(entry.seq, entry);
    }
    for (let next; (next = ahead.get(last.seq + 1)); ) {
      ahead.delete(next.seq);
      last = next;
      show(next);
    }
  }

  function reset() {
    last = { seq: 0 };
    ahead.clear();
    onReset();
  }

  const hasGap = () => ahead.size > 0;
  return { receive, reset, hasGap, last: () => last };
}
