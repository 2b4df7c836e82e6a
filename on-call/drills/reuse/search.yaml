- product: nginx|엔진엑스
  cues: nginx|엔진엑스+keepalive|keep-alive|TIME_WAIT|reuse|재사용, proxy_http_version|prematurely closed
