- product: $redis
  cues: AOF|appendonly|append only|CONFIG REWRITE|persistence|영속

- symptoms: |
    The server is running without a config file
