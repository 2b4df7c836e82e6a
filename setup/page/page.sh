# Sourced by ./play page and ./check page, after setup/packages.sh and build.sh: builds the page into build/page.
# OUTAGE_PAGE_CACHE names a folder for the libraries that several checkouts may share.
# OUTAGE_SITE_URL is the address at which the page will be published, for the sitemap and link previews.

PAGE_PACKAGES="make libc6-dev patch tcl xz-utils bzip2 zip ca-certificates fonts-nanum fonts-dejavu-core python3-pil python3-fonttools python3-brotli"
PAGE_BYTES_MOST=3300000 # with gzip: all that is loaded before the lab works

install_page_packages() {
    require_compiler
    install_packages $PAGE_PACKAGES "$@"
}

page_modules() {
    cmp -s page/package-lock.json page/node_modules/.installed && return
    (cd page && npm ci --no-audit --no-fund --ignore-scripts) && cp page/package-lock.json page/node_modules/.installed
}

# page_stage NAME: tells describe_page_step what the build is doing.
page_stage() {
    echo "$1" >build/page-work/stage
}

page_steps() {
    local work=build/page-work next=build/page-work/next
    local make=(make -s -j "${OUTAGE_JOBS:-$(nproc)}" -f setup/page/Makefile ${OUTAGE_PAGE_CACHE:+CACHE="$OUTAGE_PAGE_CACHE"})
    page_stage "fetching the libraries" && page_modules &&
        "${make[@]}" objects &&
        page_stage "linking and compressing" && "${make[@]}" &&
        page_stage "building the site" && rm -rf $next && page/gather $next && page/font $next &&
        cp $work/outage.xz $work/outage.js $next/ && node page/site/build.js $next &&
        node page/shorten.js $next && node page/bundle.js $next && node page/inline.js $next && node page/version.js $next &&
        rm -rf build/page build/page.zip && mv $next build/page &&
        (cd build/page && zip -q -9 -r -X ../page.zip .)
}

describe_page_step() {
    cat "$here/build/page-work/stage"
}

# Builds with its progress, and shows the log when it fails.
build_page() {
    local log="$here/build/page.log" expected="" progress status=0
    install_environment "$here/setup/page/environment.yml"
    mkdir -p "$here/build/page-work"
    : >"$here/build/page-work/stage"
    if [ ! -e "$here/build/page/outage.xz" ]; then
        expected=$(expected_seconds 400)
        echo "Building the page; the first build takes about $expected seconds ..." >&2
    fi

    show_progress "$expected" describe_page_step >/dev/null &
    progress=$!
    (cd "$here" && PATH="$environment/bin:$PATH" page_steps) >"$log" 2>&1 || status=$?
    stop_progress $progress

    if [ $status != 0 ]; then
        tail -n 40 "$log" >&2
        echo "The build failed; the full log is in $log" >&2
        exit 3
    fi
}

# Says what a visitor loads before the lab works; fails when it is too much.  Fonts, licences and static pages are separate.
page_size() {
    local file bytes all=0
    while IFS= read -r file; do
        bytes=$(gzip -9 <"$file" | wc -c)
        all=$((all + bytes))
        printf '%8d %s\n' "$bytes" "${file#"$here"/build/page/}"
    done < <(find "$here/build/page" -name lessons -prune -o -type f \( -name '*.xz' -o -name '*.*js' -o -name index.html \) -print | sort)
    echo "   $all bytes with gzip, of at most $PAGE_BYTES_MOST"
    [ "$all" -le "$PAGE_BYTES_MOST" ]
}

in_container() {
    [ -e /.dockerenv ] || [ -e /run/.containerenv ] || [ -n "${container-}" ]
}

# ./play page [--port NUMBER | --no-serve]
play_page() {
    local port=""
    case "$#:${1-}" in
    0: | 1:--no-serve) ;;
    2:--port) port=${2:-none} ;;
    *) port=none ;;
    esac
    if [ -n "$port" ] && ! { [[ $port =~ ^[0-9]{1,5}$ ]] && [ "$port" -le 65535 ]; }; then
        echo "usage: ./play page [--port NUMBER | --no-serve]" >&2
        exit 2
    fi
    install_page_packages
    build_page
    echo "The page is in build/page and build/page.zip. You can publish it on any static file host."
    [ -n "${OUTAGE_SITE_URL-}" ] || echo "For a sitemap and link previews, set OUTAGE_SITE_URL to its public address and build again."
    [ "${1-}" != --no-serve ] || exit 0
    if [ -z "$port" ] && in_container; then
        echo "A browser cannot reach this container. Run this outside the container:"
        echo "    python3 -m http.server --bind 127.0.0.1 --directory build/page"
        exit 0
    fi
    exec python3 "$here/setup/page/serve.py" "$here/build/page" $port
}
