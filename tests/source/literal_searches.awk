# Prints "FILE:LINE: FUNCTION" for each call of strstr or sscanf that has a string literal among its arguments.
# A call may span lines. Comments and the contents of literals are skipped.
FNR == 1 { in_comment = 0; depth = 0; name = "" }
{
    rest = $0
    while (rest != "") {
        if (in_comment) {
            if (!match(rest, /\*\//)) break
            in_comment = 0
        } else if (!match(rest, /\/\*|\/\/|"([^"\\]|\\.)*"|'([^'\\]|\\.)*'|[A-Za-z_][A-Za-z_0-9]*|[()]/)) {
            break
        }
        token = substr(rest, RSTART, RLENGTH)
        rest = substr(rest, RSTART + RLENGTH)
        if (token == "//") break
        if (token == "/*") in_comment = 1
        else if (token != "*/") read_token(token)
    }
}

# `name` is the function whose call is being read, and `depth` counts its open parentheses.
function read_token(token) {
    if (depth == 0 && (token == "strstr" || token == "sscanf")) {
        name = token
        line = FNR
    } else if (name == "") {
        return
    } else if (token == "(") {
        depth++
    } else if (depth == 0 || (token == ")" && --depth == 0)) {
        name = ""
    } else if (token ~ /^"/) {
        print FILENAME ":" line ": " name
        name = ""
        depth = 0
    }
}
