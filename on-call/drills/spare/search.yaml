- product: nginx|엔진엑스
  cues: >-
    nginx|엔진엑스+502|deploy|load balancing|배포|이중화|로드 밸런, proxy_connect_timeout|no live upstreams|
    zero downtime|무중단 배포
