CREATE DATABASE IF NOT EXISTS chat;
CREATE USER IF NOT EXISTS chat IDENTIFIED BY 'chat';
GRANT ALL ON chat.* TO chat;
-- Only the Unix socket admits root.
DROP USER IF EXISTS root@'127.0.0.1', root@'::1';
