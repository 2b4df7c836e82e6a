CREATE TABLE IF NOT EXISTS room_log (
  room BIGINT, seq BIGINT, client_id CHAR(36) NOT NULL,
  sender VARCHAR(40) NOT NULL, text TEXT NOT NULL,
  PRIMARY KEY (room, seq),
  -- A resend repeats its client_id, so it cannot be stored twice.
  UNIQUE once (room, client_id)) CHARSET utf8mb4;
