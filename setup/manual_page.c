/* Writes the man page out of the manual's table, while the program is built: manual_page ko|en
 * VERSION */
#include <stdio.h>
#include <string.h>

#include "lab/cli/manual.h"

static enum language language;

/* What the table does not have. */
struct entry {
    const char *name, *en, *ko;
};

static const struct entry files[] = {
    {"./lessons, ./on-call, ./worlds, ./briefs",
     "Your own lessons, incidents, worlds and briefs: those of the current folder are shown beside "
     "the "
     "program's.",
     "내가 만든 강의, 온콜 장애, 세계, 설계 과제입니다. 현재 폴더에 있는 것이 프로그램에 든 것과 "
     "함께 "
     "보입니다."},
    {"~/.local/share/outage/lessons, on-call, worlds, briefs", "The same, shown in every folder.",
     "어느 폴더에서나 보이는 내 강의, 온콜 장애, 세계, 설계 과제입니다."},
    {"~/.local/share/outage/progress.db", "What you have done. $XDG_DATA_HOME moves the folder.",
     "진도입니다. $XDG_DATA_HOME으로 폴더를 옮길 수 있습니다."},
    {NULL, NULL, NULL}};

static const struct entry variables[] = {
    {"OUTAGE_LESSONS, OUTAGE_ONCALL, OUTAGE_WORLDS, OUTAGE_BRIEFS",
     "Folders with more lessons, incidents, worlds and briefs.",
     "강의, 온콜 장애, 세계, 설계 과제가 더 있는 폴더입니다."},
    {"OUTAGE_PRICES", "The table of what machines cost, in place of briefs/prices.lab.",
     "briefs/prices.lab 대신 쓸 서버 요금표입니다."},
    {"OUTAGE_PROGRESS", "The file of your progress; empty: nothing is kept.",
     "진도를 남길 파일입니다. 비어 있으면 남기지 않습니다."},
    {"OUTAGE_PAGE", "The URL of the lab as a page: share also prints a link to the run.",
     "웹 페이지로 올린 연습실의 URL입니다. share가 실행의 링크도 출력합니다."},
    {"NO_COLOR", "Set to anything: the lab draws without colours.",
     "값이 있으면 색 없이 그립니다."},
    {NULL, NULL, NULL}};

static const char *either(const char *en, const char *ko)
{
    return language == LANGUAGE_KO ? ko : en;
}

/* Text as roff takes it: no line begins with a request, and a dash stays a dash. */
static void put(const char *words)
{
    if (*words == '.' || *words == '\'')
        fputs("\\&", stdout);
    for (; *words; words++)
        if (*words == '-')
            fputs("\\-", stdout);
        else if (*words == '\\')
            fputs("\\e", stdout);
        else
            putchar(*words);
}

static void put_line(const char *before, const char *words, const char *after)
{
    fputs(before, stdout);
    put(words);
    puts(after);
}

static void put_entries(const char *heading, const struct entry *entry)
{
    put_line(".SH ", heading, "");
    for (; entry->name; entry++) {
        put_line(".TP\n.B ", entry->name, "");
        put_line("", either(entry->en, entry->ko), "");
    }
}

static void put_options(const struct manual_row *row)
{
    for (; row; row = manual_next(row)) {
        if (row->type != MANUAL_OPTION)
            continue;
        fputs(".TP\n\\fB\\-\\-", stdout);
        put(row->name);
        put_line("\\fR \\fI", row->argument ? row->argument : "", "\\fR");
        put_line("", either(row->en, row->ko), "");
    }
}

static void put_examples(const struct manual_row *row)
{
    bool begun = false;
    for (; row; row = manual_next(row)) {
        if (row->type != MANUAL_EXAMPLE || !manual_offers(row))
            continue;
        if (!begun)
            puts(".PP\n.nf\n.RS");
        begun = true;
        put_line("", row->name, "");
    }
    if (begun)
        puts(".RE\n.fi\n.PP");
}

static void put_command(const struct manual_row *command)
{
    fputs(".SS outage ", stdout);
    put(command->name);
    put_line(" ", command->argument, "");
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_NOTE)
            put_line("", either(row->en, row->ko), "");
    put_examples(command);
    put_options(command);
}

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    language = strcmp(argv[1], "ko") == 0 ? LANGUAGE_KO : LANGUAGE_EN;
    put_line(".TH OUTAGE 1 \"\" \"outage ", argv[2], "\"");
    put_line(".SH ", either("NAME", "이름"), "");
    put_line("outage \\- ", either(manual->en, manual->ko), "");
    put_line(".SH ", either("SYNOPSIS", "사용법"), "");
    puts(".B outage\n[\\fIFILE\\fR|\\fINAME\\fR] [\\fIOPTION\\fR]...\n.br\n.B "
         "outage\n\\fICOMMAND\\fR "
         "[\\fIARGUMENT\\fR]... [\\fIOPTION\\fR]...");
    put_line(".SH ", either("DESCRIPTION", "설명"), "");
    put_line(
        "",
        either("A simulated system runs in the terminal, and you break it. Where a command takes a "
               "FILE, the name of a lesson or a world does, too: outage list shows them.",
               "터미널에서 시뮬레이션한 시스템을 돌리고 고장 냅니다. FILE 자리에는 강의나 세계의 "
               "이름을 "
               "써도 됩니다. outage list로 이름을 볼 수 있습니다."),
        "");
    put_examples(manual);
    put_options(manual);
    put_line(".SH ", either("COMMANDS", "명령"), "");
    for (const struct manual_row *row = manual; row->type != MANUAL_END; row++)
        if (row->type == MANUAL_COMMAND && manual_offers(row))
            put_command(row);
    put_entries(either("FILES", "파일"), files);
    put_entries(either("ENVIRONMENT", "환경 변수"), variables);
    return 0;
}
