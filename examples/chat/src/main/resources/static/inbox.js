/**
 * @typedef {{seq: number, clientId: string, sender: string,
 *   text: string}} Entry
 */

/**
 * Shows each message of a room once, and in the order of seq.
 * @param {number} seq The last number that is already shown.
 * @param {(entry: Entry) => void} show
 */
export function createInbox(seq, show) {
  /** @type {Map<number, Entry>} */
  const ahead = new Map();

  /** @param {Entry} entry */
  function receive(entry) {
    if (entry.seq > seq) ahead.set(entry.seq, entry);
    for (let next; (next = ahead.get(seq + 1)); ) {
      ahead.delete(++seq);
      show(next);
    }
  }

  return { receive, lastSeq: () => seq, hasGap: () => ahead.size > 0 };
}
