"""What a user of psql relies on: `\\d`, logins, Ctrl-C, and a lost connection."""

import re
import signal
import subprocess
from pathlib import Path

import pytest
import redis
import servers

SCHEMA = Path(__file__).with_name("schema.sql").read_text()
SLEEPERS = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"


def description(text):
    """The lines without the table's rules, and without the one column that Loupe leaves out."""
    lines = [" ".join(line.replace("|", " ").split()) for line in text.splitlines()]
    return [line.replace(" Compression", "") for line in lines if line.strip("-+")]


@pytest.mark.parametrize("command", ["\\d public.*", "\\d+ public.*"])
def test_a_description_is_that_of_psql(loupe, postgres, admin, db, route, command):
    db.execute(SCHEMA)
    db.execute("CREATE TABLE typed OF pair; CREATE PUBLICATION everything FOR TABLE typed")
    db.execute("CREATE FOREIGN DATA WRAPPER w; CREATE SERVER s FOREIGN DATA WRAPPER w")
    db.execute("CREATE FOREIGN TABLE far (a int OPTIONS (x 'y')) SERVER s OPTIONS (name 'z')")
    psql = subprocess.run(
        ["psql", "-X", admin, "-c", command], capture_output=True, text=True, check=True
    )
    found = description(loupe.output(loupe.start(postgres, command)))
    if route == "newest":
        # Debian's psql is older than that server.
        assert len(found) == pytest.approx(len(description(psql.stdout)), abs=12)
    else:
        assert found == description(psql.stdout)


@pytest.mark.parametrize("route", ["direct"])
def test_the_built_in_engine_gives_the_same_description(loupe, postgres, db):
    db.execute(SCHEMA)
    here = loupe.text("sql", SCHEMA + "\\echo START\n\\d+ public.*").partition("START ")[2]
    assert here == loupe.text(postgres, "\\d+ public.*") != ""


@pytest.mark.pooled
def test_ctrl_c_cancels_every_statement(loupe, postgres, db):
    for _ in range(5):
        process = loupe.start(postgres, "SELECT pg_sleep(60);")
        servers.until(lambda: db.execute(SLEEPERS).fetchone() == (1,))
        process.send_signal(signal.SIGINT)
        assert "due to user request" in loupe.output(process)
        assert db.execute(SLEEPERS).fetchone() == (0,)


@pytest.mark.whole
@pytest.mark.parametrize("route", ["direct"])
@pytest.mark.parametrize("size", [1, 2])
def test_a_wait_in_a_full_pool_does_not_hang(loupe, machine, admin, db, size):
    db.execute("CREATE TABLE t AS SELECT 1 AS n")
    pooler = machine.pooler(admin, "pool_mode=transaction", f"default_pool_size={size}")
    script = "sql/A BEGIN;\nsql/A UPDATE t SET n = 2;\nsql/B UPDATE t SET n = n * 5;\nsql/A COMMIT;"
    assert "(waits" in loupe.text(pooler, script)
    assert db.execute("TABLE t").fetchall() == [(10,)]


TWO_SCHEMAS = """
CREATE TABLE public.orders AS SELECT 1 AS id;
CREATE SCHEMA trial;
CREATE TABLE trial.orders AS SELECT 9 AS id;
CREATE FUNCTION use(name text) RETURNS text LANGUAGE sql
  AS $$ SELECT set_config('search_path', name, false) $$;
"""
COUNTS = "SELECT (SELECT count(*) FROM public.orders), (SELECT count(*) FROM trial.orders)"
CONNECTIONS = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'loupe'"
KILL = (
    "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'loupe'"
)


@pytest.mark.parametrize("route", ["direct"])
def test_after_a_lost_connection_the_prompt_refuses_once(terminal, postgres, db):
    db.execute(TWO_SCHEMAS)
    prompt = terminal(postgres)
    greeting = prompt.wait(r"sql=127.0.0.1:\d+>")
    assert "database postgres, user postgres" in greeting
    assert not re.search("memory|sample|undo", greeting)
    prompt.enter("SELECT use('trial');", then="1 row")
    db.execute(KILL)
    text = prompt.paste("DELETE FROM orders;\nDELETE FROM orders;", then="rest of the input")
    assert "settings that functions made" in text
    assert db.execute("SELECT count(*) FROM public.orders").fetchone() == (1,)
    prompt.enter("SHOW search_path;", then="public.*reconnected")


@pytest.mark.parametrize("route", ["direct"])
def test_a_load_has_the_settings_that_a_function_made(loupe, postgres, db):
    db.execute(TWO_SCHEMAS)
    script = (
        "SELECT use('trial');\n\\load there 50/s DELETE FROM orders\n\\advance 200ms\n\\load off"
    )
    loupe.text(postgres, script)
    assert db.execute(COUNTS).fetchone() == (1, 0)


@pytest.mark.parametrize("route", ["direct"])
def test_a_refused_race_is_skipped_line_by_line(terminal, postgres, db):
    db.execute(TWO_SCHEMAS)
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter("\\race there repeatable read", then=r"race \(refused\)>")
    prompt.enter("sql/A DELETE FROM orders;", then="1 line was not run")
    prompt.enter("\\race end", then=r"sql=\S+> *$")
    assert db.execute("SELECT count(*) FROM public.orders").fetchone() == (1,)


@pytest.mark.parametrize("route", ["direct"])
def test_a_missing_password_is_asked_for(terminal, tmp_path, admin, db):
    db.execute("CREATE ROLE ann LOGIN PASSWORD 'sesame'; CREATE ROLE bob LOGIN PASSWORD 'other'")
    rules = Path(db.execute("SHOW hba_file").fetchone()[0])
    usual = rules.read_text()
    rules.write_text("host all ann,bob 127.0.0.1/32 scram-sha-256\n" + usual)
    try:
        db.execute("SELECT pg_reload_conf()")
        prompt = terminal(f"host=127.0.0.1 port={servers.port_of(admin)} dbname=postgres user=ann")
        prompt.wait("Password for ann at 127.0.0.1")
        assert "sesame" not in prompt.enter("sesame", then="sql=")
        prompt.enter("sql/B SELECT upper(user);", then="ANN")
        prompt.enter("\\view locks", then="No session holds")
        prompt.enter("\\c - bob", then="Password for bob")
        prompt.enter("other", then='as user "bob"')
    finally:
        rules.write_text(usual)
    assert [path.name for path in tmp_path.iterdir() if "host=" in path.name] == []


def test_loupe_password_goes_only_to_the_command_lines_address(terminal, machine):
    first, second = machine.redis(), machine.redis()
    for url in first, second:
        redis.from_url(url).config_set("requirepass", "sesame")
    prompt = terminal(first, LOUPE_PASSWORD="sesame")
    prompt.wait("kv=")
    prompt.enter("PING", then="PONG")
    prompt.enter(f"\\connect {second}", then="Password for")
    prompt.enter("sesame", then=f"kv is connected to .*{servers.port_of(second)}")
    prompt.enter("ECHO 'logged in'", then='"logged in"')


@pytest.mark.whole
@pytest.mark.parametrize("route", ["direct"])
@pytest.mark.parametrize(
    "undone",
    [
        "SET search_path = trial, roles; RESET ALL;",
        "BEGIN; SAVEPOINT a; SET search_path = trial; ROLLBACK TO a; COMMIT;",
        "SELECT set_config('role','none',false),set_config('search_path','trial',false);RESET ALL;",
    ],
)
def test_a_load_lacks_the_settings_that_were_undone(loupe, postgres, db, undone):
    db.execute(TWO_SCHEMAS)
    load = "\\load there 50/s DELETE FROM orders WHERE id = current_setting('app.id')::int"
    setup = "SET app.id = 1; SET random_page_cost = 1.5;"
    loupe.text(postgres, f"{undone}\n{setup}\n{load}\n\\advance 200ms\n\\load off")
    assert db.execute(COUNTS).fetchone() == (0, 1)


@pytest.mark.parametrize("route", ["direct"])
def test_a_load_leaves_the_user_on_the_built_in_engine(loupe, postgres, db):
    db.execute(TWO_SCHEMAS)
    lines = ["\\connect here", "CREATE TABLE orders ();", "\\load there 5/s SELECT 1;"]
    loupe.text(postgres, "\n".join([*lines, "DELETE FROM orders;", "\\load off"]))
    assert db.execute(COUNTS).fetchone() == (1, 1)


@pytest.mark.whole
@pytest.mark.parametrize("route", ["direct"])
@pytest.mark.parametrize("term", ["xterm", "dumb"])
@pytest.mark.parametrize("first", ["BEGIN;", "\\conect here", "\\racethere", "\\rac there"])
def test_a_failure_ends_a_paste_without_brackets(terminal, postgres, db, term, first):
    db.execute(TWO_SCHEMAS)
    prompt = terminal(postgres, TERM=term)
    prompt.wait("sql=")
    db.execute(KILL if first == "BEGIN;" else "SELECT")
    prompt.enter(first + "\rDELETE FROM orders;" * 20, then="rest of the input")
    prompt.enter("SELECT 6 * 7;", then="42")
    assert db.execute(COUNTS).fetchone() == (1, 1)


@pytest.mark.parametrize("route", ["direct"])
def test_typing_opens_no_session_and_new_ones_follow_connect(terminal, postgres, db):
    db.execute("CREATE DATABASE staging")
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter("\\c staging", then=r"\[staging\]>")
    for keys, typed in ("sql/r", "sql/r"), ("e", "sql/re"), ("p", "sql/rep"):
        prompt.process.send(keys)
        prompt.wait(typed)
    assert db.execute(CONNECTIONS).fetchone() == (1,)
    prompt.enter(" SELECT upper(current_database());", then="STAGING")


@pytest.mark.whole
@pytest.mark.parametrize("route", ["direct"])
def test_a_closed_terminal_removes_the_loads_table(terminal, postgres, db):
    prompt = terminal(postgres)
    prompt.wait("sql=")
    prompt.enter("\\load there 20/s", then="It opens at most")
    while prompt.process.isalive():
        prompt.process.kill(signal.SIGHUP)
    assert db.execute("SELECT FROM pg_tables WHERE tablename ~ '^loupe_load'").fetchall() == []


@pytest.mark.parametrize("route", ["direct"])
def test_patterns_are_those_of_psql(loupe, postgres, db):
    db.execute('CREATE TABLE "Users" (a int); CREATE TABLE users (b int)')
    db.execute('CREATE SCHEMA "A.b"; CREATE TABLE "A.b"."x ""*" (c int)')
    patterns = ['"Users"', "Users", 'public."U"*', "postgres.public.users", '"A.b"."x ""*"']
    commands = [f"\\d {pattern}" for pattern in patterns]
    psql = subprocess.run(
        ["psql", "-X", postgres],
        input="\n".join(commands),
        capture_output=True,
        text=True,
        check=True,
    )
    found = loupe.output(loupe.start(postgres, "\n".join(commands)))
    assert description(found) == description(psql.stdout) != []


def test_a_password_is_asked_for_only_after_enter(terminal, machine):
    url = machine.redis()
    redis.from_url(url).config_set("requirepass", "sesame")
    prompt = terminal(url)
    prompt.wait("Password")
    prompt.enter("", then="kv=")
    prompt.enter("kv/B", then="/B>")
    prompt.enter("PING", then="PING Password")
    prompt.enter("sesame", then="PONG")
