/*
 * Fuzzes the lines of an experiment. They must be rejected with a reason, or else every value must
 * build or report an error.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main corrupts a valid file for a fixed number
 * of iterations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/course/experiment/check.h"
#include "tests/unit/fixtures/dice.h"

#define WORLD                                                                                      \
    "machine redis-1\nmachine app-1\nadd store cache on redis-1\n"                                 \
    "add client orders on app-1 to=cache op=set rate=10/s\nadd server web on app-1\n"              \
    "route r \"n = get cache k; incr cache k\"\n"

static long accepted;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *source = NULL, error[1024] = "";
    if (asprintf(&source, WORLD "%.*s", (int)size, size ? (const char *)data : "") < 0)
        abort();
    /* Only the fixed world is built, because arbitrary lines could build a huge one. */
    struct experiment *experiment =
        experiment_parse("fuzz.lab", source, strlen(WORLD), LANGUAGE_EN, &TEXT(error));
    bool builds = experiment && experiment_check_builds(experiment, LANGUAGE_EN, &TEXT(error));
    if (builds == (error[0] != 0))
        abort();
    accepted += builds;
    experiment_free(experiment);
    free(source);
    return 0;
}

#ifndef FUZZER
static const char valid_experiment[] =
    "control c \"C\" ko=\"설정\" default=b\n"
    "value a \"A\" real=\"x\" later\n"
    "value b \"B\" set cache appendonly=yes\n"
    "also when=c:b set cache appendfsync=no && set orders rate=5/s\n"
    "control d \"D\" when=c:b\n"
    "value a \"A\"\n"
    "typed 1..9 \"/s\" set orders rate={}/s\n"
    "action p \"P\" once kill cache && after 1s start cache\n"
    "measure orders.lost \"L\" before tab=c red=\"orders.lost > 0\"\n"
    "at-risk cache.at_risk_power\n"
    "view disk when=c:a\n"
    "headline after=p,p if=\"orders.lost > 0\" \"`{c}` {orders.lost}. B\"\n"
    "warm-up 1s\nsettle 2s\nlength 9s\nspeed x2\n"
    "tour start t view=map c=a\n"
    "tour later d c:b p\n"
    "tour stop \"One.\"\n"
    "tour button \"Go\" instead p@2s c=b d=3 compare=c show=x\n"
    "tour stop \"{a:orders.lost}\" moment=3s\n"
    "tour expect orders.lost >= 0\n";
static const char valid_stepper[] =
    "request A web r \"First\"\nrequest B web r retry\n"
    "invariant \"I\" cache.keys < 2\n"
    "control c \"C\"\nvalue a \"A\"\nvalue b \"B\" edit r replace 1 \"delete cache k\"\n"
    "request B web r when=c:b\n"
    "action x \"X\" during=A if=\"cache.keys > 0\" wait=1s kill web\n"
    "headline after=x if=\"cache.keys > 0\" \"{broken} of {orders}\"\n"
    "tour start t\ntour stop \"One.\" play=AABB\ntour button \"Go\" c=b\n"
    "tour stop \"Two.\" challenge\ntour hint \"H\"\n";

/* Replaces a few bytes with a piece from elsewhere in the valid file. */
static void damage_text(char *text, const char *valid, struct dice *dice)
{
    size_t bytes = strlen(text), start = draw(dice, (uint32_t)bytes);
    size_t removed = draw(dice, 2) ? draw(dice, 4) : strcspn(text + start, " \n");
    size_t from = draw(dice, (uint32_t)strlen(valid)), added = draw(dice, 30);
    removed = removed < bytes - start ? removed : bytes - start;
    added = draw(dice, 2) ? strnlen(valid + from, added) : 0;
    memmove(text + start + added, text + start + removed, bytes - start - removed + 1);
    memcpy(text + start, valid + from, added);
}

int main(int argc, char **argv)
{
    struct dice dice = {7};
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        const char *valid = i % 2 ? valid_stepper : valid_experiment;
        char text[sizeof valid_experiment + sizeof valid_stepper];
        memcpy(text, valid, strlen(valid) + 1);
        for (uint32_t remaining = i > 1 ? 1 + draw(&dice, 3) : 0; remaining > 0; remaining--)
            damage_text(text, valid, &dice);
        LLVMFuzzerTestOneInput((const uint8_t *)text, strlen(text));
        if (i == 1 && accepted < 2)
            abort(); /* The first two inputs are the undamaged files. */
    }
    printf("%ld inputs, %ld accepted\n", count, accepted);
    return 0;
}
#endif
