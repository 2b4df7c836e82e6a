- product: $redis
  cues: $cluster

- symptoms: |
    This instance has cluster support disabled
    Either the node already knows other nodes
    Redis Cluster requires at least 3 master nodes
    Not all * slots are covered by nodes
    CLUSTERDOWN Hash slot not served
