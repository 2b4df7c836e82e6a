# awk -v to=PREFIX -v limit=FILES -f setup/batches.awk FILE.c...   (in the checkout)
# Groups C files into unity batches, writes each batch to PREFIX-N.c, and prints the files to compile.
# Two files share a batch only if neither they nor their headers give one name two meanings, so nothing has to be renamed.
# The names are found by the layout of .clang-format: a declaration at file scope starts in the first column.
# tests/source/unity-batches checks the result against the symbols that the compiler finds in each file.

function declare(file, name) {
    if (name == "" || (file, name) in declared) return
    declared[file, name]
    names[file] = names[file] " " name
    declarers[name]++
}

function enumerators(file, text, kind,    parts, i) {
    gsub(/"[^"]*"|\/\*[^*]*\*\/|\/[*\/].*/, "", text)
    for (i = split(text, parts, ","); i > 0; i--)
        if (match(parts[i], /^ *[A-Z][A-Za-z0-9_]* *($|[=}])/) && match(parts[i], /[A-Za-z0-9_]+/))
            declare(file, kind substr(parts[i], RSTART, RLENGTH))
}

# A prototype without `static` is left out: it means the same wherever it stands, and its definition is counted.
function declarators(file, text,    parts, i) {
    gsub(/__attribute__\(\([a-z_]+(\([^)]*\))?\)\)|\[[^]]*\]|\/[*\/].*/, "", text)
    if (match(text, /\(\*[a-z_0-9]+\)/) && RSTART == index(text, "(")) text = substr(text, RSTART + 2, RLENGTH - 3)
    gsub(/ *= *[^,;({"]+,/, ",", text)
    sub(/ *[(=;].*/, "", text)
    for (i = split(text, parts, ","); i > 0; i--)
        if (match(parts[i], /[A-Za-z_][A-Za-z0-9_]*$/)) declare(file, substr(parts[i], RSTART, RLENGTH))
}

function scan(file,    line, rest, words, in_enum, in_function, prefix, n, list, i) {
    if (file in scanned) return
    scanned[file]
    while ((getline line <file) > 0) {
        sub(/^\[\[[^]]*\]\] /, "", line)
        if (in_enum && line ~ /^#define/) {
            prefix = match(line, /[A-Z_]+##/) ? substr(line, RSTART, RLENGTH - 2) : ""
        } else if (in_enum && line ~ /^#include/) { # A table with one enumerator in each row.
            split(line, words, "\"")
            while ((getline line <words[2]) > 0)
                if (line ~ /^[A-Z_]+\(/ && split(line, list, /[(,)]/)) declare(file, prefix list[2])
            close(words[2])
        } else if (in_enum) {
            enumerators(file, line)
            in_enum = line !~ /^ *}/
        } else if (line ~ /^ +enum( [a-z_0-9]+)?( : [a-z_0-9]+)? \{/) { # Inside a struct, its enumerators still have file scope.
            in_enum = line !~ /}/
            if (file ~ /\.h$/ || !in_function) enumerators(file, substr(line, index(line, "{") + 1))
            else enumerators(file, substr(line, index(line, "{") + 1), "macro:") # Only a header's macro clashes with a local name.
        } else if (line == "{" || line == "}") {
            in_function = line == "{"
        } else if (line !~ /^[#A-Za-z_}]/) {
        } else if (line ~ /^#include "/) {
            split(line, words, "\"")
            if (words[2] ~ /\.h$/) includes[file] = includes[file] " " words[2]
        } else if (line ~ /^#include <(n?curses|term|uv|search|l(ua|aux)|linux\/)/) { # These clash with others, or define macros such as `lines`.
            alone[file]
        } else if (line ~ /^#define /) {
            split(line, words, /[ (]/)
            declare(file, "macro:" words[2])
            if (file ~ /\.h$/) declare(file, words[2])
            else undefine[file] = undefine[file] "#undef " words[2] "\n"
        } else if (line ~ /^(typedef |static |const )*(struct|union|enum)( [a-z_0-9]+)?( : [a-z_0-9]+)? ?\{/) {
            if (match(line, /(struct|union|enum) [a-z_0-9]+( : [a-z_0-9]+)? ?\{/) && split(substr(line, RSTART), words, /[ {]/)) {
                declare(file, "tag:" words[2])
                if (words[1] == "enum") enum_in[file, words[2]]
                else is_struct[words[2]]
            }
            if (line ~ /^(typedef )?enum/) {
                in_enum = line !~ /}/
                enumerators(file, substr(line, index(line, "{") + 1))
            }
        } else if (line ~ /^[A-Z_]+\(/ && file ~ /\.c$/) { # A macro declares what it is given.
            split(line, words, /[(,)]/)
            declare(file, words[2])
        } else if (line !~ /^(#|_Static_assert|static_assert)/) {
            while (line ~ /^static [^(=;{]*$/ && (getline rest <file) > 0) line = line rest # The name is on the next line.
            if (file ~ /\.h$/ || line ~ /^(})|(^| )(static|constexpr|HOT|typedef) /) declarators(file, line)
        }
    }
    close(file)
    n = split(includes[file], list, " ")
    for (i = 1; i <= n; i++) scan(list[i])
}

# Adds to `seen` the file and everything that it includes.
function reach(file,    n, list, i) {
    if (file in seen) return
    seen[file]
    n = split(includes[file], list, " ")
    for (i = 1; i <= n; i++) reach(list[i])
}

function fits(batch,    name) {
    for (name in meaning)
        if ((batch, name) in taken && taken[batch, name] != meaning[name]) return 0
    return 1
}

BEGIN {
    # Functions of the C library whose names a file may use for itself, as long as it does not include their header.
    n = split("access alarm clock div dup exit fork index kill link log open pause pipe raise random read remove rename rewind round " \
              "select send signal sleep stat sync system tee time times truncate wait write", list, " ")
    for (i = 1; i <= n; i++) libc[list[i]]
    for (i = 1; i < ARGC; i++) scan(ARGV[i])
    for (pair in enum_in) # A header may name a struct without defining it.
        if (split(pair, list, SUBSEP) && list[2] in is_struct && list[1] ~ /\.c$/) alone[list[1]]
    for (file in names) {
        n = split(names[file], list, " ")
        for (i = 1; i <= n; i++) {
            if (declarers[list[i]] > 1) contested[file] = contested[file] " " list[i]
            if (list[i] in libc && file ~ /^lab\//) alone[file]
        }
    }
    for (i = 1; i < ARGC; i++) {
        file = ARGV[i]
        split("", seen); split("", meaning)
        reach(file)
        single = 0
        for (header in seen) {
            if (header in alone) single = 1
            n = split(contested[header], list, " ")
            for (j = 1; j <= n; j++) {
                owner = header == file && list[j] ~ /^macro:/ ? "undefined afterwards" : header
                if (!(list[j] in meaning) || owner < meaning[list[j]]) meaning[list[j]] = owner
            }
        }
        if (single) { print file; continue }
        for (batch = 1; batch <= batches; batch++)
            if (size[batch] < limit && fits(batch)) break
        if (batch > batches) batches = batch
        for (name in meaning) taken[batch, name] = meaning[name]
        size[batch]++
        text[batch] = text[batch] "#include \"" file "\"\n" undefine[file]
    }
    for (batch = 1; batch <= batches; batch++) {
        path = to "-" batch ".c"
        old = ""
        while ((getline line <path) > 0) old = old line "\n"
        close(path)
        if (old != text[batch]) { printf "%s", text[batch] >path; close(path) } # An unchanged batch is not compiled again.
        print path
    }
}
