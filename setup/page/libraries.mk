# The libraries of the page, and of each only what the lab uses.

# The name changes with the list of packages, so that a folder that was kept gets the new ones.
FETCHED := $(SOURCES)/fetched-2
$(FETCHED):
	setup/page/sources $(SOURCES)
	touch $@

# SQL that lab/progress does not write.  The parser is made without it, so sqlite3.c is made here, too.
SQLITE_WITHOUT := ALTERTABLE ANALYZE AUTHORIZATION AUTOINCREMENT AUTOMATIC_INDEX AUTOVACUUM COMPILEOPTION_DIAGS \
  COMPLETE CTE DATETIME_FUNCS DECLTYPE DEPRECATED DESERIALIZE EXPLAIN FOREIGN_KEY GENERATED_COLUMNS GET_TABLE \
  INCRBLOB INTROSPECTION_PRAGMAS JSON LIKE_OPTIMIZATION LOAD_EXTENSION LOOKASIDE OR_OPTIMIZATION PROGRESS_CALLBACK \
  REINDEX SCHEMA_PRAGMAS SHARED_CACHE TCL_VARIABLE TRACE TRIGGER UTF16 VIEW VIRTUALTABLE WAL WINDOWFUNC \
  BETWEEN_OPTIMIZATION BLOB_LITERAL CAST FLAG_PRAGMAS HEX_INTEGER QUICKBALANCE TRUNCATE_OPTIMIZATION
SQLITE_FLAGS := $(SQLITE_WITHOUT:%=-DSQLITE_OMIT_%) -DSQLITE_THREADSAFE=0 -DSQLITE_DEFAULT_MEMSTATUS=0 \
  -DSQLITE_UNTESTABLE -DSQLITE_MAX_MMAP_SIZE=0

# Written only when they change: the folder may be shared with other checkouts.
$(CACHE)/flags: always | $(FETCHED)
	echo '$(CC) $(SQLITE_FLAGS)' | cmp -s - $@ || echo '$(CC) $(SQLITE_FLAGS)' >$@

$(CACHE)/sqlite/sqlite3.c: $(FETCHED) $(CACHE)/flags
	echo "compiling the libraries" >$(OUT)/stage
	rm -rf $(@D) && mkdir -p $(@D)
	$(MAKE) -j1 -C $(@D) -f ../sources/sqlite3/main.mk TOP=../sources/sqlite3 BCC="clang -w" OPTS="$(SQLITE_FLAGS)" sqlite3.c
$(CACHE)/sqlite3.o: $(CACHE)/sqlite/sqlite3.c
	$(CC) -Oz -w $(SQLITE_FLAGS) -c $< -o $@

UNISTRING := $(addprefix unistr/,u8-check u8-cpy u8-mblen u8-mbtouc u8-mbtouc-aux u8-mbtouc-unsafe \
    u8-mbtouc-unsafe-aux u8-mbsnlen u8-mbtoucr u8-strmbtouc u8-uctomb u8-uctomb-aux) \
  $(addprefix unictype/,categ_Cf categ_test pr_variation_selector) \
  $(addprefix unigbrk/,u8-grapheme-next uc-gbrk-prop uc-is-grapheme-break) uniwidth/width
LUA := $(addprefix lua5.1/src/l,api auxlib baselib code debug do dump func gc lex mathlib mem object opcodes parser state \
    string strlib table tablib tm undump vm zio) $(addprefix lua-cjson/,fpconv lua_cjson strbuf)
LIBRARIES := $(LUA:%=$(CACHE)/%.o) $(CACHE)/sqlite3.o $(CACHE)/md4c/src/md4c.o $(UNISTRING:%=$(CACHE)/libunistring/lib/%.o) \
  $(patsubst %,$(CACHE)/libyaml/src/%.o,api loader parser reader scanner) \
  $(patsubst %,$(CACHE)/zlib/%.o,adler32 crc32 deflate inffast inflate inftrees trees zutil)
libraries: $(LIBRARIES)

# The sources of libunistring stand beside its headers, and some have the names of the C library's.
LIBRARY_HEADERS := -isystem $(CACHE)/sqlite -isystem $(SOURCES)/md4c/src -isystem $(SOURCES)/libyaml/include \
  -isystem $(SOURCES)/zlib -isystem $(SOURCES)/lua5.1/src -idirafter $(SOURCES)/libunistring/lib
$(CACHE)/libyaml/%.o: LIBRARY_FLAGS := -DYAML_VERSION_STRING='""' -DYAML_VERSION_MAJOR=0 -DYAML_VERSION_MINOR=0 -DYAML_VERSION_PATCH=0
$(CACHE)/lua5.1/%.o: LIBRARY_FLAGS := -ffp-contract=off
$(CACHE)/lua-cjson/%.o: LIBRARY_FLAGS := -DNDEBUG
$(CACHE)/zlib/%.o: LIBRARY_FLAGS := -DNO_GZIP -DDYNAMIC_CRC_TABLE

# A source file that somebody changes is compiled again.
COMPILED := $(filter-out %/sqlite3.o,$(LIBRARIES))
$(COMPILED:$(CACHE)/%.o=$(SOURCES)/%.c): | $(FETCHED)
$(COMPILED): $(CACHE)/%.o: $(SOURCES)/%.c $(CACHE)/flags
	@mkdir -p $(@D)
	$(CC) -Oz -w $(LIBRARY_HEADERS) $(LIBRARY_FLAGS) -c $< -o $@
