"""Follows the checklists for the password and the addresses of Redis on Debian's package."""
from checklists import StepId
from debian_site import ORDERS, READ_ONLY_CONFIG, Server, Site, for_each_setup, on_site, with_config
from workspace import expect_equal, expect_match

NEW_PASSWORD = "n3w$ecret"


def start_stock(site: Site, password: str) -> Server:
    server = site.add_server(1, "bind 127.0.0.1 -::1", "protected-mode yes", password=password)
    server.write_orders(ORDERS)
    server.new_password = NEW_PASSWORD

    site.reader.roles = dict.fromkeys(("Each Redis", "Redis host", "Backup host"), [server])
    return server


def expect_only_new_password(server: Server) -> None:
    expect_equal(server.password, NEW_PASSWORD, "the reader's password")
    server.expect_unharmed()
    expect_match("NOAUTH", server.paste("REDISCLI_AUTH=old redis-cli PING"))


@for_each_setup("aof", quick=("no_password",), no_password=("",), a_password=("old",))
def password_repairs_an_ignored_edit_after(site: Site, old: str) -> None:
    server = start_stock(site, old)
    site.follow("redis-aof")
    server.configure(f"requirepass {NEW_PASSWORD}")
    # CONFIG SET alone is no cure, because Redis skips a value that has not changed.
    server.call(f"CONFIG SET requirepass '{NEW_PASSWORD}'")
    expect_equal(server.call("PING"), "PONG", "the reply without the new password")

    site.follow("redis-password")
    expect_only_new_password(server)


@on_site("aof", "redis-password")
def password_leaves_open_connections_working(site: Site) -> None:
    server = start_stock(site, "")
    app = site.workspace.start(*server.login, "redis-cli", "-r", -1, "-i", 0.05, "GET", "k:1")
    site.workspace.wait_for_output(app, "paid")

    site.follow("redis-password")
    server.call("SET k:1 shipped")
    site.workspace.wait_for_output(app, "shipped")
    expect_only_new_password(server)


@for_each_setup(
    "aof",
    an_acl_file=("touch /users.acl; " + with_config("aclfile /users.acl"), NEW_PASSWORD, 2),
    a_read_only_config=(READ_ONLY_CONFIG, NEW_PASSWORD, 3),
    an_empty_variable=("", "", 4))
def password_stops_at(site: Site, setup: str, new_password: str, stop: int) -> None:
    server = start_stock(site, "")
    server.paste(setup)
    server.new_password = new_password

    site.follow("redis-password", ("redis-password", stop))
    server.expect_unharmed()


@on_site("aof")
def password_notices_a_restart_before_it_is_saved(site: Site) -> None:
    server = start_stock(site, "")
    site.reader.before["redis-password", 7] = server.restart
    site.follow("redis-password", ("redis-password", 7))

    server.password = ""
    site.follow("redis-password")
    expect_only_new_password(server)


@for_each_setup("replica", no_password=("", ("redis-bind", 1)), a_foreign_address=("old", ("redis-bind", 3)))
def bind_stops_at(site: Site, password: str, stop: StepId) -> None:
    server = start_stock(site, password)
    site.follow("redis-bind", stop)
    server.expect_unharmed()
