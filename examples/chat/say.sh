# say ENGLISH KOREAN: prints the text in the user's language.
say() {
    if [[ ${LC_ALL:-${LC_MESSAGES:-${LANG-}}} == ko* ]]; then echo "$2"; else echo "$1"; fi
}
