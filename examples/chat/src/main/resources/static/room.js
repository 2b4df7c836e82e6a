import { connect } from './connection.js';
import { watchGaps } from './gaps.js';
import { createInbox } from './inbox.js';
import { createOutbox } from './outbox.js';

/**
 * @param {number} room
 * @param {(entry: import('./inbox.js').Entry) => void} show
 * @param {(online: boolean) => void} showStatus
 */
export function joinRoom(room, show, showStatus) {
  const inbox = createInbox(0, show);
  const gaps = watchGaps(room, inbox);
  const outbox = createOutbox(draft => {
    if (!client.connected) return;
    client.publish({ destination: `/app/rooms/${room}`,
      body: JSON.stringify(draft) });
  });

  /** @param {{body: string}} frame A push or an ack. */
  function onMessage(frame) {
    const entry = JSON.parse(frame.body);
    outbox.acknowledge(entry.clientId);
    inbox.receive(entry);
    if (inbox.hasGap()) gaps.catchUp();
  }

  const client = connect(() => {
    client.subscribe(`/topic/rooms/${room}`, onMessage);
    client.subscribe('/user/topic/acks', onMessage);
    gaps.catchUp();
    outbox.resend();
    showStatus(true);
  }, () => showStatus(false));

  function leave() {
    gaps.stop();
    outbox.stop();
    return client.deactivate();
  }

  return { send: outbox.add, leave };
}
