# A folder that is mounted as `./`.
services:
  cache:
    image: redis:7
    command: redis-server /usr/local/etc/redis/redis.conf
    volumes: ["./:/usr/local/etc/redis"]
