- product: $redis
  cues: AOF|appendonly|append only|CONFIG REWRITE|persistence|영속
