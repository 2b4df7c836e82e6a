/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_SERVED_WORDS_H
#define LAB_SCREENS_SERVED_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(SERVE_TYPE, "Type commands, such as `power-cut redis-1`, `power-on redis-1`, `help`",
         "명령을 입력하세요. 예: `power-cut redis-1`, `power-on redis-1`, `help`");
OWN_WORD(SERVED_NOT_HERE, "Ports can be opened in the lab, or by `outage serve`.",
         "포트는 연습실 화면이나 outage serve에서만 엽니다.");
OWN_WORD(SERVED_NONE, "No app is connected here. `outage serve` opens a port for yours.",
         "연결된 앱이 없습니다. outage serve로 포트를 엽니다.");
OWN_WORD(SERVED_COME,
         "Waiting for your app. In another terminal:", "내 앱을 기다립니다. 다른 터미널에서:");
OWN_WORD(SERVED_YOUR_APP, "Or start your own app with REDIS_URL=redis://127.0.0.1:%u",
         "또는 내 앱을 REDIS_URL=redis://127.0.0.1:%u 로 켭니다");
OWN_WORD(SERVED_CONNECTIONS, "%s%sconnections %d", "%s%s연결 %d개");
OWN_WORD(SERVED_COMMANDS, "commands %lld   errors %lld", "명령 %lld   오류 %lld");
OWN_WORD(SERVED_SILENT, "no answer for %s", "%s째 응답 없음");
OWN_WORD(SERVED_CLOSED, "you look back: port closed", "지난 장면이라 포트를 닫음");
OWN_WORD(SERVED_SAID, "Your app said", "앱이 보낸 명령");
OWN_WORD(SERVED_KEYS, "Keys that got OK", "앱이 OK를 받은 키");
OWN_WORD(SERVED_DISK, "On disk", "디스크 저장");
OWN_WORD(SERVED_BREAK_FIRST, "Shown after your guess: break something first, 1-4",
         "예측한 뒤에 보입니다. 먼저 1-4로 고장을 내 보세요");
OWN_WORD(SERVED_AFTER_GUESS, "after a guess", "예측하면 공개");
OWN_WORD(SERVED_ON_DISK, "yes", "있음");
OWN_WORD(SERVED_NOT_YET, "not yet", "아직");
OWN_WORD(SERVED_OLDER, "older value", "옛 값만");
OWN_WORD(SERVED_GONE, "gone", "없음");
OWN_WORD(SERVED_WAS, "older value", "옛 값");
OWN_WORD(SERVED_BACK, "back again", "되살아남");
OWN_WORD(SERVED_IF_NOW, "if the power went now", "(지금 전원이 나갈 경우)");
OWN_WORD(SERVED_WHEN_BACK, "when Redis is back", "(Redis가 돌아왔을 때)");
OWN_WORD(SERVED_WOULD_GO, "keys gone or older", "개가 사라지거나 옛 값이 됩니다");
OWN_WORD(SERVED_WOULD_DIFFER, "keys gone, older, or back though deleted",
         "개가 사라지거나, 옛 값이 되거나, 되살아납니다");
OWN_WORD(SERVED_QUESTION,
         "Keys that your app was told OK for: %u. How many will be there, as last written?",
         "앱이 키 %u개를 쓰고 OK를 받았습니다. 마지막 값 그대로 남을 키는 몇 개일까요?");
OWN_WORD(SERVED_GUESS_EXAMPLE, "A number from 0 to %u", "0부터 %u까지의 숫자");
OWN_WORD(SERVED_WAS_OK, "Told OK, and yet", "OK를 받았는데");
OWN_WORD(SERVED_LOST_UNIT, "gone or older", "개가 없거나 옛 값");
OWN_WORD(SERVED_WRONG_UNIT, "gone, older or back", "개가 앱의 기록과 다름");
OWN_WORD(SERVED_X_GONE, "x gone", "x 없음");
OWN_WORD(SERVED_X_OLD, "x older", "x 옛 값");
OWN_WORD(SERVED_X_BACK, "x back", "x 되살아남");
OWN_WORD(SERVED_DELETED, "(deleted)", "(삭제함)");
OWN_WORD(SERVED_ALL_THERE, "All keys are there.", "모든 키가 남아 있습니다.");
OWN_WORD(SERVED_YOU_SAID, "You said %u would be there. Counted: %u",
         "예측 %u개, 실제 %u개가 남았습니다");
OWN_WORD(SERVED_LEFT, "Keys before this fault: %u. Still there: %u",
         "이번 장애 전의 키 %u개 가운데 %u개가 남았습니다");
OWN_WORD(SERVED_REWRITTEN, "(written again)", "(다시 씀)");
OWN_WORD(SERVED_AGAIN, "The same requests again, with another setting",
         "같은 요청을 다른 설정으로 다시 해 봅니다");
OWN_WORD(SERVED_WITH_LOG, "log on", "로그를 켜고");
OWN_WORD(SERVED_WITH_FSYNC, "fsync at each write", "쓸 때마다 fsync");
OWN_WORD(SERVED_NO_KEYS, "There is no key yet.", "아직 키가 없습니다.");

#endif
