// echo.js PORT WORK_MS: a WebSocket server that keeps its one thread busy for each message, and sends the message back.
const { WebSocketServer } = require("ws");
const [port, work] = process.argv.slice(2).map(Number);

new WebSocketServer({ host: "127.0.0.1", port }).on("connection", (socket) => {
  socket.on("error", () => {});
  socket.on("message", (message) => {
    for (const end = performance.now() + work; performance.now() < end; );
    socket.send(message);
  });
});
