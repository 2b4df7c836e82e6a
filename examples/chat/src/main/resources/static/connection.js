import { Client, TickerStrategy } from '@stomp/stompjs';

/**
 * By default, stompjs exchanges heartbeats every 10 s, and reconnects
 * after 5 s. Subscribe in onConnect, which runs on every connection.
 * @param {() => void} onConnect
 * @param {() => void} onWebSocketClose
 */
export function connect(onConnect, onWebSocketClose) {
  const client = new Client({
    brokerURL: location.origin.replace('http', 'ws') + '/chat',
    // Chromium runs a hidden tab's timers only once a minute, so Spring
    // would close its session. A Web Worker's timers keep their pace.
    heartbeatStrategy: TickerStrategy.Worker,
    // Otherwise, Chromium waits 60 s to close a dead connection.
    discardWebsocketOnCommFailure: true,
    // Heartbeats begin only after the server has replied to CONNECT.
    connectionTimeout: 10000,
    onConnect,
    onWebSocketClose,
  });
  client.activate();
  return client;
}
