/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_LADDER_WORDS_H
#define LAB_SCREENS_LADDER_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(IS_DOWN, "down", "꺼짐");
OWN_WORD(IS_OFF, "no power", "전원 없음");
OWN_WORD(NO_PACKETS, "no packets here yet", "아직 오간 패킷이 없습니다");
OWN_WORD(LADDER_NEW, "new connection", "새 연결");
OWN_WORD(LADDER_USED, "used connection", "쓰던 연결");
OWN_WORD(LADDER_CONNECTION, "connection", "연결");
OWN_WORD(LADDER_REQUEST, "request", "요청");
OWN_WORD(LADDER_OPEN, "the connection is open", "연결은 열려 있습니다");
OWN_WORD(LADDER_CLOSING,
         "The %u closing rows (%u-%u) delay no answer; they hold a port for a minute.",
         "닫는 %u줄(%u-%u)은 응답을 늦추지 않습니다. 대신 포트를 1분 붙잡습니다.");
OWN_WORD(LADDER_ANSWER, "answer here: %u round trips", "응답 도착: 왕복 %u번");
OWN_WORD(LADDER_ANSWER_ONE, "answer here: %u round trip", "응답 도착: 왕복 %u번");
OWN_WORD(LADDER_AGAIN, "again at %s ms", "%s ms에 다시");
OWN_WORD(LADDER_WAITS, "TIME_WAIT 60 s: %s, closed first", "TIME_WAIT 60 s: 먼저 닫은 %s");
OWN_WORD(LADDER_PACKETS, "ms  packets %u", "ms  패킷 %u");
OWN_WORD(LADDER_TOTALS, "%s  %spackets %s  connections %s", "%s  %s패킷 %s  연결 %s");
OWN_WORD(LADDER_TIMES,
         "ms is when it was sent; it arrives %s ms later. Say the number: \"what is 5?\"",
         "ms는 보낸 시각입니다. 도착은 %s ms 뒤. 번호로 말해 주세요: \"5번이 뭐죠?\"");
OWN_WORD(LADDER_RUNS, "Let the run finish first (Enter).", "먼저 끝까지 진행해 주세요 (Enter).");
OWN_WORD(LADDER_LOOPBACK, "Both ends are on one machine: nothing is lost there.",
         "양쪽이 한 머신이라 패킷을 잃지 않습니다.");

#endif
