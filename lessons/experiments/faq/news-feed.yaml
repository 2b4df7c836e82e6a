- id: push-or-pull
  tour: news-feed
  table: news-feed/main
  en:
    question: "Should a news feed be built on write or on read?"
    conclusion: "Fan-out on write (push) costs one write per follower for each post, whereas fan-out on read (pull) costs one lookup per followed author for each read."
    fix: "If feeds are read more often than written, push post IDs to each follower with `ZADD`, and pull only celebrities' posts."
    words: "news feed design, timeline, fan-out on write, fan-out on read, push or pull feed, social network, home feed, precomputed feed, design a Twitter timeline, fan-out on write vs on read, push vs pull, what is fan-out"
  ko:
    question: "뉴스 피드는 쓸 때와 읽을 때 중 언제 만들어야 하나요?"
    conclusion: "쓰기 시점 팬아웃(push)은 글마다 팔로워 수만큼 쓰고, 읽기 시점 팬아웃(pull)은 조회마다 팔로우한 작성자 수만큼 읽습니다."
    fix: "쓰기보다 조회가 많다면 `ZADD`로 팔로워의 피드에 글 ID를 푸시하고, 유명인의 글만 읽을 때 가져오세요."
    words: "뉴스 피드 설계, 타임라인, 쓰기 시점 팬아웃, 읽기 시점 팬아웃, 푸시 풀 모델, SNS 피드, 홈 피드, 피드 미리 생성, 푸시 모델과 풀 모델, 팬아웃이란"
