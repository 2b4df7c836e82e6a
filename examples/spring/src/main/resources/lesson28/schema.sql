CREATE TABLE IF NOT EXISTS rooms (id BIGINT PRIMARY KEY, seq BIGINT NOT NULL DEFAULT 0);
CREATE TABLE IF NOT EXISTS messages (
    room BIGINT NOT NULL,
    seq BIGINT NOT NULL,
    client_id CHAR(36) NOT NULL,
    text VARCHAR(1000) NOT NULL,
    PRIMARY KEY (room, seq),
    UNIQUE KEY client_id (room, client_id)
);
