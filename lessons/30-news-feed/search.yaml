- en: >-
    news feed, timeline, home feed, fan-out on write, fan-out on read, push or pull model, followers, following,
    celebrity, influencer, millions of followers, post, Twitter, Instagram, precompute the feed, hybrid,
    inactive users, social network, posts from people I follow, friends' posts, subscribers, inbox,
    thousands of friends, recent activity, latest updates, stories
  ko: >-
    뉴스 피드, 뉴스피드, 피드, 타임라인, 팬아웃, 푸시 모델, 풀 모델, 팔로워, 팔로우, 팔로잉, 유명인, 셀럽, 연예인,
    인플루언서, 글 올리면, 트위터, 인스타, SNS, 미리 만들어, 하이브리드, 팔로우한 사람들의 글, 구독자, 홈 화면,
    새 소식, 최신순, 친구 소식
  terms: news feed
