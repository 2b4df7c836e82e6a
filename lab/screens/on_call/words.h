/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_ON_CALL_WORDS_H
#define LAB_SCREENS_ON_CALL_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(RUNNING, "run", "진행");
OWN_WORD(CALL_BUSY, "The command before is not back yet. Ctrl-C stops it",
         "앞의 명령이 아직 끝나지 않았습니다. Ctrl-C로 멈출 수 있습니다");
OWN_WORD(CALL_LEAVE_TWICE,
         "Esc again leaves this call for good. `over` hands over and opens the retrospective",
         "Esc를 한 번 더 누르면 그만둡니다. over를 치면 넘기고 회고를 봅니다");
OWN_WORD(CALL_ABOUT,
         "Each of these really happened. You have what an engineer on call has: alerts, graphs, "
         "admin tools and logs. Find the cause and bring the service back. Alone or as three, it "
         "takes 15 minutes.",
         "모두 실제로 있었던 장애입니다. 경보와 그래프, 관리 도구, 로그로 원인을 찾아 서비스를 "
         "되살리세요. 혼자서도 셋이서도 할 수 있고, 15분쯤 걸립니다.");
OWN_WORD(CALL_NONE,
         "No incidents were found. They stand in the folder on-call/ beside the lessons.",
         "장애를 찾지 못했습니다. 강의 옆의 on-call 폴더에 있어야 합니다.");
OWN_WORD(CALL_QUIET_SO_FAR, "All is quiet so far.", "아직은 조용합니다.");
OWN_WORD(CALL_TIME_GOES, "Time goes on before you take the call, too.",
         "전화를 받기 전에도 시간은 갑니다.");
OWN_WORD(CALL_ALL_QUIET, "no alert", "경보 없음");
OWN_WORD(CALL_LAST_MINUTES, "the last %u min", "지난 %u분");
OWN_WORD(CALL_COVERED, "Paused. Graphs and answers are covered; your notes stay. Space goes on.",
         "멈췄습니다. 그래프와 답은 가리고 메모만 남깁니다. Space로 이어 갑니다.");
OWN_WORD(CALL_COLUMN_LOST, "lost", "유실");
OWN_WORD(CALL_COLUMN_FAILED, "failed", "실패");
OWN_WORD(CALL_COLUMN_DARK, "down", "다운타임");
OWN_WORD(CALL_ENDED, "over", "끝");
OWN_WORD(CALL_PAUSED_NOW, "Paused. Space on an empty line goes on; a # begins a note",
         "멈춘 상태입니다. 빈 줄에서 Space로 이어 가고, #로 메모합니다");
OWN_WORD(CALL_LEGEND, "+ met every goal, x missed one. Goals: ", "+ 목표 달성, x 미달. 목표: ");
OWN_WORD(CALL_BET_RESULT, "You bet on %s failed requests; it was %s.",
         "실패를 %s건으로 예측했고, 실제로는 %s건입니다.");
OWN_WORD(CALL_BEFORE_DIM, "dim: the night before", "흐린 막대: 지난번");
OWN_WORD(CALL_PLAYED, "played", "해 봄");

#endif
