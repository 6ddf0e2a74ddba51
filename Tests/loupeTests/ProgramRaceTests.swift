import Foundation
import Testing

/// `loupe serve` with `--race`, `--faults race`, `--setup` and `--worker`, on real processes.
@Suite struct ProgramRaceTests {
  typealias Case = ServedClusterTests.Case

  /// `./kv GET n` prints a reply, and `./add` has a lost update.
  private static let prelude = #"""
    folder=$(mktemp -d); trap 'rm -r "$folder"' EXIT; cd "$folder"
    script() { printf '#!/bin/bash\n%s\n' "$2" >"$1"; chmod +x "$1"; }
    script kv 'exec 3<>/dev/tcp/127.0.0.1/$REDIS_PORT; echo "$*" >&3; read -ru 3 r || exit
      if [[ $r == \$[0-9]* ]]; then read -ru 3 r; fi; echo "${r%?}"'
    script add 'n=$(./kv GET n); ./kv SET n $((n + 1))'
    script two '[ "$(./kv GET n)" = 2 ]'
    serve() {
      "$LOUPE" serve --timeout 120 --setup './kv SET n 0' "$@" >out 2>/dev/null
      echo "$? $(head -n 1 out)"
    }

    """#

  static let cases = [
    Case(
      rule: "--race finds a lost update, replays it, and passes an atomic update",
      script: #"""
        serve --shake 9 --check ./two --check true --race ./add --race ./add
        loupe() { "$LOUPE" "$@" 2>/dev/null; }; eval "$(tail -n 1 out)" | head -n 1
        serve --shake 9 --check ./two --race './kv INCR n' --race './kv INCR n'
        serve --shake 2 --check ./two --race ./add --race ./add
        "$LOUPE" serve --shake 2 --check '' -- true 2>&1 | head -n 1
        """#,
      output: """
        4 Order 3 failed with 1 forced switch: A1 B A
        The replay failed with 1 forced switch: A1 B A
        0 2 orders passed. No other order was possible.
        1 No race was tested, because the serial orders used up all runs.
        loupe: --check needs a COMMAND

        """),
    Case(
      rule: "--faults race finds the concurrent parts of one program",
      script: #"""
        serve --shake 9 --faults race --check ./two -- sh -c './add & sleep 0.1; ./add; wait'
        serve --shake 9 --faults race -- ./kv INCR n
        """#,
      output: """
        4 Order 3 failed with 1 forced switch: A1 B A
        1 No race was tested, because the program sent no concurrent requests to this server.

        """),
    Case(
      rule: "a crash restarts a worker, whose polls are not counted",
      script: #"""
        script work 'while sleep 0.1; do
          [ "$(./kv GET job)" = 1 ] && ./kv INCR n && ./kv DEL job; done'
        serve --replay 'kv del 1 crash' --worker ./work --check '! ./two' -- ./kv SET job 1
        grep -c 'GET job' out; grep -o 'The worker was started 2 times' out
        """#,
      output: "4 Run 1 failed with 1 fault: kv del 1 crash\n0\nThe worker was started 2 times\n"),
    Case(
      rule: "a job's request counts in another process group, and if it resembles a heartbeat",
      script: #"""
        script work 'while sleep 0.1; do ./kv HSET worker mode idle
          [ "$(./kv LPOP jobs)" = a ] && setsid -w ./kv HSET worker mode busy; done'
        serve --replay 'jobs; kv hset 1 crash' --worker ./work --check false -- ./kv RPUSH jobs a
        grep -c 'LPOP jobs' out; grep -o 'The worker was started 2 times' out
        """#,
      output: """
        4 Run 1 failed with 1 fault: kv hset 1 crash
        1
        The worker was started 2 times

        """),
    Case(
      rule: "a replay names the faults that it did not reach, and explains its syntax",
      script: #"""
        serve --replay 'kv get 1 delay 1ms; kv get 2 drop; kv del 1 drop' -- ./kv GET n
        sed -n 2,5p out
        serve --replay 'kv get 1 drop idle' -- ./kv GET n; sed -n 3p out
        "$LOUPE" serve --replay 'kv get 1 delay 500' -- true 2>&1 | tail -n 2
        serve --replay 'kv get 1 delay 1ms' -- ./kv GET n; grep -c 'Not reached' out
        for faults in 'kv get 1 drop, kv get 2 drop' 'kv get 1 LOADING kv get 2 outage 1s' \
          'doc insert 1 crash,doc insert drop, doc find drop'; do
          "$LOUPE" serve --replay "$faults" -- true 2>&1 | grep -o semicolons
        done
        serve --replay 'kv get 1 ERR sorry, kv is down' -- ./kv GET n
        """#,
      output: """
        1 The replay is incomplete. It reached 1 of its 3 faults.
        Not reached: kv get 2 drop
          The run had 1 matching request.
        Not reached: kv del 1 drop
          The run had 0 matching requests.
        1 Nothing was tested. The replay reached 0 of its 1 fault.
          At that request, no listener or worker had a connection to close.
        loupe: the time of delay needs a unit
        HINT:  Write 500ms or 500s.
        0 The replay passed. It reached 1 of its 1 fault.
        0
        semicolons
        semicolons
        semicolons
        0 The replay passed. It reached 1 of its 1 fault.

        """),
    Case(
      rule: "a search in which no worker gets a job does not pass",
      script: #"""
        script work 'while sleep 0.1; do ./kv LPOP jobs; done'
        serve --shake 2 --worker ./work --check '! ./two' -- ./kv RPUSH other 1
        """#,
      output: "1 No worker was tested, because the workers sent only routine requests.\n"),
    Case(
      rule: "a pass says that one command's concurrent requests were not reordered",
      script: #"""
        serve --shake 3 --race './kv GET n; ./kv INCR a & ./kv INCR b; wait' \
          --race 'sleep 0.4; ./kv GET a' >&2
        grep -o 'were not reordered' out
        """#, output: "were not reordered\n"),
    Case(
      rule: "the check gets the status and the output",
      script: #"""
        script show 'echo "$LOUPE_PROGRAM_STATUS $(cat "$LOUPE_PROGRAM_OUTPUT")" >seen'
        serve --replay 'kv set 1 drop' --check ./show -- sh -c './kv GET n; ./add || exit 7' >&2
        cat seen
        """#, output: "7 0\n"),
    Case(
      rule: "a failed setup, a worker that exits and wrong options are reported",
      script: #"""
        serve -- ./kv GET n; serve --setup false -- echo started
        serve --shake 2 --worker true -- ./add
        serve --shake 2 --race ./add; serve --race ./add --race ./add
        serve --shake 2 --race ./add -- ./add; serve --replay 'A0' --race ./add --race ./add
        """#, output: "0 0\n1 \n3 \n2 \n2 \n2 \n2 \n"),
    Case(
      rule: "a cluster has the variables of a single server",
      script: #"""
        serve -c '\topology sql cluster' -- bash -c \
          '[[ $DATABASE_URL == "$LOUPE_SQL_PRIMARY_URL" && $DATABASE_URL == *@$PGHOST:$PGPORT/* ]]'
        """#, output: "0 \n"),
  ]

  @Test(arguments: cases)
  func `a search runs the parts of an application`(example: Case) throws {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/bash")
    process.arguments = ["-c", Self.prelude + example.script]
    process.environment = ["LOUPE": ProgramTests.program.path, "PATH": "/usr/bin:/bin"]
    let pipe = Pipe()
    (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(String(decoding: output, as: UTF8.self) == example.output)
  }
}
