/* Generates the man page from the manual's table at build time. Usage: manual_page ko|en VERSION */
#include <stdio.h>
#include <string.h>

#include "lab/cli/manual.h"

static enum language language;

/* An item of the FILES or ENVIRONMENT section, which the manual's table does not cover. */
struct entry {
    const char *name, *en, *ko;
};

static const struct entry files[] = {
    {"./lessons, ./on-call, ./worlds, ./briefs, ./experiments",
     "Your own lessons, incidents, worlds, briefs and experiments. Those in the current directory "
     "are listed "
     "along with the built-in ones.",
     "직접 만든 강의, 온콜 장애, 시나리오, 설계 과제, 실험입니다. 현재 디렉터리에 있으면 기본 제공 "
     "항목과 함께 표시됩니다."},
    {"~/.local/share/outage/lessons, on-call, worlds, briefs, experiments",
     "Your own files that are available in every directory.",
     "어느 디렉터리에서나 사용할 강의, 온콜 장애, 시나리오, 설계 과제, 실험입니다."},
    {"~/.local/share/outage/progress.db",
     "Your progress. Set $XDG_DATA_HOME to change the location.",
     "학습 진도입니다. $XDG_DATA_HOME으로 위치를 바꿀 수 있습니다."},
    {NULL, NULL, NULL}};

static const struct entry variables[] = {
    {"OUTAGE_LESSONS, OUTAGE_ONCALL, OUTAGE_WORLDS, OUTAGE_BRIEFS, OUTAGE_EXPERIMENTS",
     "Additional directories with lessons, incidents, worlds, briefs and experiments.",
     "강의, 온콜 장애, 시나리오, 설계 과제, 실험을 추가로 찾을 디렉터리입니다."},
    {"OUTAGE_PRICES", "A host price list to use instead of briefs/prices.lab.",
     "briefs/prices.lab 대신 쓸 서버 요금표입니다."},
    {"OUTAGE_PROGRESS", "The progress file. If it is empty, progress is not saved.",
     "진도 파일의 경로입니다. 빈 값이면 진도를 저장하지 않습니다."},
    {"OUTAGE_PAGE",
     "The URL of the web version. If it is set, share also prints a link to the run.",
     "웹 버전의 URL입니다. 설정하면 share가 실행의 링크도 출력합니다."},
    {"NO_COLOR", "Disables color if it is set.", "설정하면 색상을 사용하지 않습니다."},
    {NULL, NULL, NULL}};

static const char *localized(const char *en, const char *ko)
{
    return language == LANGUAGE_KO ? ko : en;
}

/* Escapes text for roff, so that no line starts with a control character and dashes are not
 * typeset as hyphens. */
static void put_escaped(const char *text)
{
    if (*text == '.' || *text == '\'')
        fputs("\\&", stdout);
    for (; *text; text++)
        if (*text == '-')
            fputs("\\-", stdout);
        else if (*text == '\\')
            fputs("\\e", stdout);
        else
            putchar(*text);
}

static void put_line(const char *prefix, const char *text, const char *suffix)
{
    fputs(prefix, stdout);
    put_escaped(text);
    puts(suffix);
}

static void put_entries(const char *heading, const struct entry *entry)
{
    put_line(".SH ", heading, "");
    for (; entry->name; entry++) {
        put_line(".TP\n.B ", entry->name, "");
        put_line("", localized(entry->en, entry->ko), "");
    }
}

static void put_options(const struct manual_row *row)
{
    for (; row; row = manual_next(row)) {
        if (row->type != MANUAL_OPTION)
            continue;
        fputs(".TP\n\\fB\\-\\-", stdout);
        put_escaped(row->name);
        put_line("\\fR \\fI", row->argument ? row->argument : "", "\\fR");
        put_line("", localized(row->en, row->ko), "");
    }
}

static void put_examples(const struct manual_row *row)
{
    bool in_block = false;
    for (; row; row = manual_next(row)) {
        if (row->type != MANUAL_EXAMPLE || !manual_offers(row))
            continue;
        if (!in_block)
            puts(".PP\n.nf\n.RS");
        in_block = true;
        put_line("", row->name, "");
    }
    if (in_block)
        puts(".RE\n.fi\n.PP");
}

static void put_command(const struct manual_row *command)
{
    fputs(".SS outage ", stdout);
    put_escaped(command->name);
    put_line(" ", command->argument, "");
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_NOTE)
            put_line("", localized(row->en, row->ko), "");
    put_examples(command);
    put_options(command);
}

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    language = strcmp(argv[1], "ko") == 0 ? LANGUAGE_KO : LANGUAGE_EN;
    put_line(".TH OUTAGE 1 \"\" \"outage ", argv[2], "\"");
    put_line(".SH ", localized("NAME", "이름"), "");
    put_line("outage \\- ", localized(manual->en, manual->ko), "");
    put_line(".SH ", localized("SYNOPSIS", "사용법"), "");
    puts(".B outage\n[\\fIFILE\\fR|\\fINAME\\fR] [\\fIOPTION\\fR]...\n.br\n.B "
         "outage\n\\fICOMMAND\\fR "
         "[\\fIARGUMENT\\fR]... [\\fIOPTION\\fR]...");
    put_line(".SH ", localized("DESCRIPTION", "설명"), "");
    put_line(
        "",
        localized("outage simulates a small backend in the terminal and lets you inject faults "
                  "into it. Commands that take a FILE also accept the name of a lesson or a "
                  "world; outage list shows the names.",
                  "outage는 터미널에서 작은 백엔드 시스템을 시뮬레이션하고 장애를 주입해 보는 "
                  "도구입니다. FILE을 받는 명령에는 강의나 시나리오의 이름도 쓸 수 있으며, "
                  "이름은 outage list로 확인합니다."),
        "");
    put_examples(manual);
    put_options(manual);
    put_line(".SH ", localized("COMMANDS", "명령"), "");
    for (const struct manual_row *row = manual; row->type != MANUAL_END; row++)
        if (row->type == MANUAL_COMMAND && manual_offers(row))
            put_command(row);
    put_entries(localized("FILES", "파일"), files);
    put_entries(localized("ENVIRONMENT", "환경 변수"), variables);
    return 0;
}
