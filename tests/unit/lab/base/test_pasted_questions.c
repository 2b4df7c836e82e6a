/* Tests that pasted notes, lists and chat logs yield their questions, askers and participants. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "lab/base/paste/chat.h"
#include "lab/base/paste/questions.h"
#include "sim/engine/text.h"

static struct chat chat = {.splits_questions = true};

/* Returns the roster, followed by "[asker]question" for each question. */
static const char *read_questions(const char *pasted)
{
    static char summary[2048];
    struct text text = TEXT_CLEARED(summary);
    chat_read(&chat, pasted, strlen(pasted), NULL, 0);
    for (uint32_t i = 0; i < chat.roster_count; i++)
        text_printf(&text, "%s,", chat.roster[i]);
    for (uint32_t i = 0; i < chat.count; i++)
        if (chat.lines[i].is_question)
            text_printf(&text, "[%s]%s", chat.lines[i].name, chat.lines[i].text);
    return summary;
}

static void each_layout_yields_its_questions(void **)
{
    static const char *const cases[][2] = {
        {"**참여자:** 가나다, 라마바\n\n### 가나다\n> Redis가 죽으면?\n\n* RDB란? 스냅샷\n* AOF는 "
         "로그\n\n### 라마바\n> SPOF가 뭔가요?",
         "가나다,라마바,[가나다]Redis가 죽으면?[라마바]SPOF가 뭔가요?"},
        {"# 회고\r\n일시: 3월 2일 21:00\r\n## 👥 참석자 (2명)\r\n- 김민수\r\n- 이지연\r\n## 1. "
         "민수님의 질문\r\n> 책을 읽다가\r\n> AOF가 궁금합니다.\r\n#### 왜 쓸까?\r\n- 로그\r\n## "
         "지연\r\n- 샤딩은 언제 하나요\r\n",
         "김민수,이지연,[김민수]책을 읽다가 AOF가 궁금합니다.[이지연]샤딩은 언제 하나요"},
        {"참여자: 가나다 라마바\n가나다\nAOF가 뭔가요?\n로그입니다\n라마바\nRDB는요?",
         "가나다,라마바,[가나다]AOF가 뭔가요?[라마바]RDB는요?"},
        {"## Notes\nQ1. Why `fsync`? (Mina)\nA: Why not?\n**Q2:** Tom: Is [AOF](https://a.b/?c) "
         "safe?\n```\n> Really?\n```\nAttendees: Mina Kim (host) and Tom",
         "Mina Kim,Tom,[Mina Kim]Why fsync?[Tom]Is AOF safe?"},
        {"1. Why retry? - Mina\n    - Errors pass.\n    - Always?\n2. [Tom] Why wait?",
         "[Mina]Why retry?[Tom]Why wait?"},
        {"## Mina\n<summary>Why shard?</summary>\nSee a.b/?c and id = ?\n## Summary\nWhy not?\n## "
         "What went well?",
         "[Mina]Why shard?[]Why not?"},
        {"## A\n- 잘 읽었다.\n- 왜 쓰는지\n## B\n1. RDB란?\n2. AOF란?\n3. 어렵다.\n## C\n"
         "### 궁금했던 점\n- 왜 느린지 모르겠습니다.\n- 궁금해서 찾아봤습니다.",
         "[A]왜 쓰는지[B]RDB란?[B]AOF란?[C]왜 느린지 모르겠습니다."},
        {"## Chapter 11\n- Why push?\n- It was hard.\n## Chapter 12\n1. Why poll?\n2. Why wait?",
         "[]Why push?[]Why poll?[]Why wait?"},
        {"| Who | Question |\n|---|---|\n| Mina | Why shard? |", "[Mina]Why shard?"},
        {"1) 민수: 왜 쓰나요?\n② SPOF란?\nhow do we shard",
         "[민수]왜 쓰나요?[]SPOF란?[]how do we shard"},
        {"Q1: Why shard?\nQ2: Redis persistence", "[]Why shard?[]Redis persistence"},
        {"# Agenda\n- Redis persistence\n- SPOF", "[]Redis persistence[]SPOF"},
        {"[민수] [오후 9:01] AOF는 로그예요\n[지연] [오후 9:02] RDB는 뭔가요",
         "민수,지연,[지연]RDB는 뭔가요"},
        {"## Why shard?\n> Answer: size. What else?\n## Why wait?\n> A. 느리지 않을까요?",
         "[]Why shard?[]Why wait?"},
        {"## Why shard?\nThe book asks:\n> Is it big?\n## Why wait?",
         "[]Why shard?[]Is it big?[]Why wait?"},
        {"Attendees: <i>Bob</i>, _Ann_\n## *Bob*\n<!-- What is new? -->\nWhy shard?\n## _Ann_\nWhy "
         "wait?",
         "Bob,Ann,[Bob]Why shard?[Ann]Why wait?"},
        {"Ha\nMina", ""}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(read_questions(cases[i][0]), cases[i][1]);
}

static void only_questions_count_towards_the_limit(void **)
{
    static const char *const fillers[] = {"## Notes\n- Text.\n", "Text.\n", "## Why?\n"};
    static char pasted[40 * CHAT_LINES];
    for (size_t i = 0; i < sizeof fillers / sizeof *fillers; i++) {
        struct text text = TEXT_CLEARED(pasted);
        text_add(&text, "First?\n");
        for (int line = 0; line < 2 * CHAT_LINES; line++)
            text_add(&text, fillers[i]);
        text_add(&text, "Last?");
        const char *questions = read_questions(pasted);
        assert_int_equal(chat.too_many, strchr(fillers[i], '?') != NULL);
        if (!chat.too_many)
            assert_string_equal(questions, "[]First?[]Last?");
    }
}

static void a_topic_is_short_and_has_no_sentence_ending(void **)
{
    static const char *const topics[] = {"Redis AOF", "Node.js and WebSocket", "다중 서버 세션",
                                         "Redis AOF and RDB on slow disks"};
    static const char *const statements[] = {"Redis was new.", "Thanks!", "Redis는 어렵다",
                                             "책을 정리했음", "Redis AOF and RDB on a slow disk"};
    for (size_t i = 0; i < sizeof topics / sizeof *topics; i++)
        assert_false(question_is_statement(topics[i]));
    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++)
        assert_true(question_is_statement(statements[i]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_layout_yields_its_questions),
        cmocka_unit_test(only_questions_count_towards_the_limit),
        cmocka_unit_test(a_topic_is_short_and_has_no_sentence_ending),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
