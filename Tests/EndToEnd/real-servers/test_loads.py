"""`\\load there`. An independent client judges the outage and the lost writes of a failover."""

import itertools
import signal
import threading
import time

import pymongo
import pytest
import redis
import servers

HOST = servers.HOST


def test_a_load_needs_the_word_there(loupe, machine):
    url = machine.redis()
    assert "\\load there 20/s" in loupe.text(url, "\\load 20/s INCR hits\n\\advance 1s")
    assert redis.from_url(url).dbsize() == 0


def test_every_acknowledged_request_reached_the_server(loupe, machine):
    url = machine.redis()
    [view] = loupe.views(url, "\\load there 50/s INCR hits\n\\advance 1s\n\\load off\n\\view load")
    assert view["sent"] == view["acknowledged"] == int(redis.from_url(url).get("hits"))
    least = (1000 - view["server"]["skippedMilliseconds"]) / 20
    assert least - 1 <= view["sent"] <= view["elapsedMilliseconds"] / 20 + 1


@pytest.mark.parametrize("ending", ["\\load off", "\\disconnect", ""])
def test_the_default_load_removes_its_data(loupe, postgres, db, ending):
    assert "loupe_load_" in loupe.text(postgres, f"\\load there 50/s\n\\advance 200ms\n{ending}")
    assert db.execute("TABLE pg_stat_user_tables").fetchall() == []


def test_data_that_stays_on_the_server_is_reported(loupe, machine):
    script = "\\load there 50/s\n\\advance 200ms\nSHUTDOWN NOSAVE"
    assert "could not be removed" in loupe.text(machine.redis(), script)


def test_the_final_read_finds_deleted_writes(loupe, machine):
    url = machine.redis()
    script = """
    \\load there 100/s
    \\advance 1s
    EVAL "return #redis.call('KEYS', '*') + 0 * #redis.call('FLUSHALL')" 0
    \\advance 200ms
    \\load off
    \\view load
    """
    output = loupe.output(loupe.start(url, script, "--format=json"))
    [deleted] = [int(line) for line in output.splitlines() if line.isdigit()]
    assert loupe.parse(output)[0]["missingWrites"] == deleted > 0
    assert redis.from_url(url).dbsize() == 0


class Writer(threading.Thread):
    """Writes a new key 25 times a second, as the load does, without waiting for earlier writes."""

    def __init__(self, write):
        super().__init__(daemon=True)
        self.write, self.is_running, self.acknowledged = write, True, {}
        self.slots = threading.Semaphore(32)
        self.start()

    def attempt(self, number):
        try:
            self.write(number)
            self.acknowledged[number] = time.monotonic()
        except (redis.RedisError, pymongo.errors.PyMongoError, OSError):
            pass
        finally:
            self.slots.release()

    def run(self):
        start = time.monotonic()
        for number in itertools.count():
            time.sleep(max(0, start + number / 25 - time.monotonic()))
            if not self.is_running:
                return
            if self.slots.acquire(blocking=False):
                threading.Thread(target=self.attempt, args=[number], daemon=True).start()

    def outage(self):
        times = sorted(self.acknowledged.values())
        return max(later - earlier for earlier, later in itertools.pairwise(times))


def fail_over(loupe, url, write, kill):
    process = loupe.start(
        url, "\\load there 50/s\n\\advance 35s\n\\load off\n\\view load", "--format=json"
    )
    writer = Writer(write)
    time.sleep(4)
    kill()
    [view] = loupe.parse(loupe.output(process))
    writer.is_running = False
    assert [mark["kind"] for mark in view["marks"]] == ["failover"]
    return view, writer


def agree(view, outage, lost_count):
    own = (view["writes"]["outageMilliseconds"] / 1000, view["missingWrites"])
    print(f"Loupe: {own[0]:.1f} s, {own[1]} lost; the driver: {outage:.1f} s, {lost_count} lost")
    assert abs(own[0] - outage) < 1.5
    assert abs(own[1] - lost_count) <= 3 + lost_count / 3


@pytest.mark.whole
@pytest.mark.parametrize("is_alone", [False, True])
def test_a_mongodb_failover(loupe, machine, is_alone):
    ports = machine.replica_set(3)
    # The load knows only the member that fails.
    url = f"mongodb://{HOST}:{ports[0]}/?replicaSet=rs0&w=1"
    own = pymongo.MongoClient(url).test.own

    def kill():
        others = [machine.processes[port] for port in ports[1:] if is_alone]
        for process in others:
            process.kill()
        time.sleep(2 if is_alone else 0)
        machine.processes[ports[0]].kill()
        for port, process in zip(ports[1:], others):
            machine.start(port, *process.args)

    view, writer = fail_over(loupe, url, lambda number: own.insert_one({"_id": number}), kill)
    lost = set(writer.acknowledged) - {document["_id"] for document in own.find()}
    agree(view, writer.outage(), len(lost))
    assert len(lost) > 25 or not is_alone
    assert own.database.list_collection_names() == ["own"]


@pytest.mark.whole
def test_a_redis_cluster_failover(loupe, machine):
    ports = machine.redis_cluster()

    def run(*words):
        """Asks a node that stays up, and follows its redirection."""
        try:
            return redis.Redis(HOST, ports[1], retry=None).execute_command(*words)
        except redis.exceptions.MovedError as moved:
            return redis.Redis(HOST, moved.port, retry=None).execute_command(*words)

    def kill():
        # The replica misses the last writes of its primary.
        replica = redis.Redis(HOST, ports[0]).info()["slave0"]["port"]
        machine.processes[replica].send_signal(signal.SIGSTOP)
        redis.Redis(HOST, ports[0]).client_kill_filter(_type="replica")
        time.sleep(2)
        machine.processes[ports[0]].kill()
        machine.processes[replica].send_signal(signal.SIGCONT)

    url = f"redis://{HOST}:{ports[0]}"
    view, writer = fail_over(loupe, url, lambda number: run("SET", f"own:{number}", 1), kill)
    lost = [number for number in list(writer.acknowledged) if not run("EXISTS", f"own:{number}")]
    agree(view, writer.outage(), len(lost))
    assert len(lost) > 5
