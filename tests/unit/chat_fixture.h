/* Chats as call programs copy them, pasted as a terminal sends them. */
#ifndef TESTS_UNIT_CHAT_FIXTURE_H
#define TESTS_UNIT_CHAT_FIXTURE_H

#include "tests/unit/lab_fixture.h"

static inline void give(void *user, const struct key *key)
{
    update_key(user, key);
}

/* As a terminal sends it, a byte at a time. */
static inline void paste(struct lab *lab, const char *text)
{
    struct keys keys = {.wary = true};
    keys_feed(&keys, "\033[200~", 6, give, &lab->model);
    for (; *text; text++)
        keys_feed(&keys, text, 1, give, &lab->model);
    keys_feed(&keys, "\033[201~", 6, give, &lab->model);
    keys_flush(&keys, give, &lab->model);
}

static const char *const forms[] = {"[%s] [오후 3:25] %s\r\n",
                                    "[%s] [3:25\u202fPM] %s\n",
                                    "2026년 2월 20일 오후 3:25, %s : %s\n",
                                    "2026. 2. 20. 15:25, %s : %s\n",
                                    "2026-02-20 15:25:01,\"%s\",\"%s\"\n",
                                    "19:02:11 From  %s  to  Everyone : %s\n",
                                    "19:02:11 From %s to Everyone:\r\n\t%s\r\n",
                                    "19:02:11 시작 %s 수신자 모두:\n\t%s\n",
                                    "%s — Today at 3:21 PM\nㅋㅋ\n%s\n",
                                    "\u200b%s — 오늘 오후 3:21\n%s\n",
                                    "%s\n — \nYesterday at 3:21 PM\n%s\n",
                                    "%s [3:21 PM]\n%s\n",
                                    "%s\n3:21 PM\n%s\n",
                                    "%s: %s\n",
                                    "%s\u00a0%s\n"};

#define FORMS (sizeof forms / sizeof *forms)

static inline void paste_three(struct lab *lab, size_t form, const char *a, const char *b,
                               const char *c)
{
    const char *names[] = {"민수", "지연", "현우"}, *texts[] = {a, b, c};
    char all[2000] =
        "--------------- 2026년 2월 20일 금요일 ---------------\n영희님이 나갔습니다.\n";
    struct text to = {all, sizeof all, strlen(all), false};
    for (int i = 0; i < 3; i++) {
        const char *parts[] = {names[i], texts[i]}, **part = parts;
        for (const char *at = forms[form]; *at; at++)
            if (*at == '%' && *++at)
                text_add(&to, *part++);
            else
                text_add_char(&to, *at);
    }
    paste(lab, all);
    assert_int_equal(lab->model.overlay, OVERLAY_CHAT);
}

#endif
