/**
 * Call catchUp after subscribing, and whenever the inbox has a gap.
 * @param {number} room
 * @param {ReturnType<typeof import('./inbox.js').createInbox>} inbox
 */
export function watchGaps(room, inbox) {
  const url = `${location.origin}/rooms/${room}/messages`;
  let fetching = false;

  async function fetchPage() {
    const response = await fetch(`${url}?after=${inbox.lastSeq()}`,
      { signal: AbortSignal.timeout(5000) });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return response.json();
  }

  async function catchUp() {
    if (fetching) return;
    fetching = true;
    try {
      for (let page; (page = await fetchPage()).length; ) {
        page.forEach(inbox.receive);
      }
    } catch (error) {
      // The next push or the timer tries again.
      console.warn(error);
    }
    fetching = false;
  }

  // In a quiet room, no later push reveals that one was missed.
  const timer = setInterval(catchUp, 30000);
  return { catchUp, stop: () => clearInterval(timer) };
}
