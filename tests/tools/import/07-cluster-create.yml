# Six nodes, and a container that only creates their cluster.
services:
  r0:
    image: redis:7
    command: redis-server --cluster-enabled yes
  r1:
    image: redis:7
    command: redis-server --cluster-enabled yes
  r2:
    image: redis:7
    command: redis-server --cluster-enabled yes
  r3:
    image: redis:7
    command: redis-server --cluster-enabled yes
  r4:
    image: redis:7
    command: redis-server --cluster-enabled yes
  r5:
    image: redis:7
    command: redis-server --cluster-enabled yes
  create:
    image: redis:7
    depends_on: [r0, r1, r2, r3, r4, r5]
    command: redis-cli --cluster create r0:6379 r1:6379 r2:6379 r3:6379 r4:6379 r5:6379 --cluster-replicas 1 --cluster-yes
