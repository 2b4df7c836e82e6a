# Six nodes; the last one creates the cluster.
services:
  node-0:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
  node-1:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
  node-2:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
  node-3:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
  node-4:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
  node-5:
    image: bitnami/redis-cluster:7.2
    environment:
      - REDIS_NODES=node-0 node-1 node-2 node-3 node-4 node-5
      - REDIS_CLUSTER_REPLICAS=1
      - REDIS_CLUSTER_CREATOR=yes
