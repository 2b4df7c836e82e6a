/**
 * @typedef {{clientId: string, sender: string, text: string,
 *   tries: number}} Draft
 */

/**
 * Resends each draft until its ack arrives. Only the oldest is in
 * flight, so none overtakes another. Call resend on every connection.
 * @param {(draft: Draft) => void} post Sends a draft, if connected.
 */
export function createOutbox(post) {
  /** @type {Draft[]} */
  const drafts = [];
  let timer = 0;

  function resend(wait = 4000) {
    clearTimeout(timer);
    if (drafts.length === 0) return;
    // Backoff and jitter keep resends from overloading a slow server.
    timer = setTimeout(resend, wait * (1 + Math.random() / 2),
      Math.min(2 * wait, 16000));
    drafts[0].tries++;
    post(drafts[0]);
  }

  /** @type {(sender: string, text: string) => Draft} */
  function add(sender, text) {
    // randomUUID needs HTTPS or localhost.
    const clientId = crypto.randomUUID();
    const draft = { clientId, sender, text, tries: 0 };
    drafts.push(draft);
    if (drafts.length === 1) resend();
    return draft;
  }

  /** @param {string} clientId */
  function acknowledge(clientId) {
    if (drafts[0]?.clientId !== clientId) return;
    drafts.shift();
    resend();
  }

  return { add, acknowledge, resend, stop: () => clearTimeout(timer) };
}
