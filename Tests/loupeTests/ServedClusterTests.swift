import Foundation
import Testing

/// Node ports and `loupe control`, over real sockets.
@Suite struct ServedClusterTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var rule: String
    /// A `bash` script that runs after ``ServedClusterTests/prelude``, under `loupe serve` with a
    /// kv cluster.
    var script: String
    var output: String

    var testDescription: String { rule }
  }

  /// `connect 3 n2` opens descriptor 3, `ask 3 PING` sends a command, and `hear 3` prints a line.
  static let prelude = #"""
    trap '' PIPE
    IFS=, read -ra nodes <<<"$LOUPE_KV_NODES"
    control() { "$LOUPE" control "$@" >/dev/null; }
    connect() {
      eval "exec $1<>/dev/tcp/127.0.0.1/${nodes[${2#n} - 1]#*:}" || echo "$2 refuses"
    } 2>/dev/null
    hear() {
      read -r -t "${2:-30}" line <&"$1" 2>/dev/null
      case $? in 0) echo "${line%?}" ;; 1) echo closed ;; *) echo silent ;; esac
    }
    ask() { printf '%s\r\n' "$2" 2>/dev/null >&"$1"; hear "$1" "$3"; }

    """#

  static let cases = [
    Case(
      rule: "a stopped node closes its connections and refuses new ones until it starts",
      script: #"""
        connect 3 n1; connect 4 n2; ask 4 'EXISTS seed'
        control 'kv \stop n2'; hear 4; connect 5 n2; ask 3 PING
        control 'kv \start n2'; connect 5 n2; ask 5 PING
        control 'kv \stop n2' 'kv \start n2'; hear 5
        """#, output: ":1\nclosed\nn2 refuses\n+PONG\n+PONG\nclosed\n"),
    Case(
      rule: "a paused node answers when it resumes, and sends no error if it stops",
      script: #"""
        connect 3 n2; control 'kv \pause n2'; connect 4 n2; ask 3 PING 0.1; ask 4 PING 0.1
        control 'kv \start n2'; hear 3; hear 4
        control 'kv \pause n2'; ask 3 PING 0.1; control 'kv \stop n2'; hear 3
        """#, output: "silent\nsilent\n+PONG\n+PONG\nsilent\nclosed\n"),
    Case(
      rule: "ports follow undo, crashes and new topologies",
      script: #"""
        control 'kv \stop n3' '\undo'; connect 3 n3; ask 3 'SET a 1'
        control '\crash kv'; hear 3; connect 3 n3; ask 3 'SET a 1'
        control '\topology kv quorum'; hear 3; connect 3 n3; ask 3 'EXISTS a'
        "$LOUPE" control '\timeline' | grep -c serve
        control '\topology kv standalone'; hear 3; connect 3 n3; connect 3 n1; ask 3 'EXISTS seed'
        """#, output: "+OK\nclosed\n+OK\nclosed\n:0\n0\nclosed\nn3 refuses\n:1\n"),
    Case(
      rule: "cluster time follows the wall clock",
      script: #"""
        control '\topology kv raft' '\stop n1'
        for _ in $(seq 100); do
          "$LOUPE" control '\nodes' | grep -q 'running  *leader' && echo elected && break
          sleep 0.1
        done
        """#, output: "elected\n"),
    Case(
      rule: "only the owner can open the control socket, and it is removed at exit",
      script: #"""
        ls -ld "$LOUPE_CONTROL" "${LOUPE_CONTROL%/*}" | cut -c 1-10
        gone=$("$LOUPE" serve -- printenv LOUPE_CONTROL 2>/dev/null)
        test -e "${gone%/*}" || LOUPE_CONTROL=$gone control 'kv PING' 2>/dev/null; echo $?
        LOUPE_CONTROL= control 'kv PING' 2>/dev/null; echo $?
        """#, output: "drwx------\nsrw-------\n3\n3\n"),
    Case(
      rule: "control reports failures, and a blocked request does not block others",
      script: #"""
        control '\stop n9' 'kv SET a 1' 2>/dev/null; echo $?
        control --format nope 'kv PING' 2>/dev/null; echo $?
        "$LOUPE" control --format json 'kv EXISTS a'
        control '\topology kv standalone'
        "$LOUPE" control 'kv/B BLMOVE from to LEFT LEFT 0' | tail -1 | grep -o 'item' &
        control 'kv RPUSH from item'; wait
        """#, output: "1\n2\n0\nitem\n"),
    Case(
      rule: "the primary's port follows a failover, and outlives the cluster",
      script: #"""
        url=$("$LOUPE" control '\topology kv replicas' --addresses | grep -o 'KV_PRIMARY_URL[^,]*')
        nodes[8]=127.0.0.1:$(echo "${url##*:}" | cut -d / -f 1)
        connect 3 n9; ask 3 'SET a 1'
        control 'kv \stop n1'; hear 3; connect 3 n9
        control 'kv \advance 60s'; connect 3 n9; ask 3 'SET a 2'
        control 'kv \start n1' 'kv \advance 30s'; ask 3 'SET a 3'
        control '\topology kv standalone'; hear 3; connect 3 n9; ask 3 'EXISTS seed a'
        """#, output: "+OK\nclosed\nn9 refuses\n+OK\n+OK\nclosed\n:1\n"),
    Case(
      rule: "a cql node's own address follows its state",
      script: #"""
        probe() { (exec 3<>"/dev/tcp/127.0.0.$1/$CASSANDRA_PORT") 2>/dev/null && echo open || echo closed; }
        control '\topology cql cluster' 'cql \stop n2'; probe 1; probe 2; probe 3; probe 4
        control 'cql \start n2' 'cql \stop n1'; probe 1; probe 2
        "$LOUPE" control 'cql@n2 SELECT rpc_address FROM system.peers;' | grep 127 | sort
        """#, output: "open\nclosed\nopen\nclosed\nclosed\nopen\n127.0.0.1\n127.0.0.3\n"),
    Case(
      rule: "discovery reports the advertised address",
      script: #"""
        "$LOUPE" serve --advertise db.example --advertise search=19200 --port search=0 -- bash -c '
          echo "$ES_URL"; "$LOUPE" control "\topology search cluster" --addresses | grep -o :19202 | uniq
           "$LOUPE" control "\topology kv cluster" "kv@n2 ROLE" | grep -o db.example
          ' 2>/dev/null
        ask_http() { exec 3<>"/dev/tcp/127.0.0.1/$1"; printf 'GET /_nodes/_all/http HTTP/1.0\r\n\r\n' >&3; cat <&3; }
        export -f ask_http
        "$LOUPE" serve --advertise localhost -- bash -c '
          ask_http "${ES_URL##*:}" | grep -c "publish_address\":\"${ES_URL#*//}"' 2>/dev/null
        """#, output: "http://db.example:19200\n:19202\ndb.example\n1\n"),
    Case(
      rule: "a chosen control socket replaces only that of a killed server",
      script: #"""
        cd "${LOUPE_CONTROL%/*}"; echo kept >file
        for path in file "$LOUPE_CONTROL"; do "$LOUPE" serve --control "$path" -- true 2>/dev/null; echo $?; done
        cat file; control --control s --wait --timeout 0.1 2>/dev/null; echo $?
        { "$LOUPE" serve --control s -- sh -c 'kill -9 $PPID'; } 2>/dev/null
        LOUPE_CONTROL=s "$LOUPE" serve -- "$LOUPE" control --control s --wait 'kv PING' 2>/dev/null
        rm file; ls
        """#, output: "3\n3\nkept\n5\nPONG\ncontrol\n"),
    Case(
      rule: "a baseline keeps its cluster, discards later ones and faults, and disconnects clients",
      script: #"""
        control 'kv SET b 2' '\baseline save' 'kv DEL b' '\baseline restore'
        connect 3 n2; ask 3 'EXISTS b'
        control '\topology kv standalone' '\baseline save' 'kv SET a 1' '\topology kv quorum'
        connect 3 n2; ask 3 PING; control '\fault kv any drop' '\baseline restore'
        hear 3; connect 3 n2; connect 3 n1; ask 3 'EXISTS seed a'
        control '\baseline restore'; hear 3
        """#, output: ":1\n+PONG\nclosed\nn2 refuses\n:1\nclosed\n"),
    Case(
      rule: "--shake finds a blind retry, and reports a program that fails by itself",
      script: #"""
        send='exec 3<>/dev/tcp/127.0.0.1/$REDIS_PORT; echo "$0" >&3; read -ru 3 r; [[ $r == $1* ]]'
        export send
        shake() { "$LOUPE" serve --shake 9 "$@" 2>/dev/null | head -n 1; echo ${PIPESTATUS[0]}; }
        retry='until bash -c "$send" "$0" :; do :; done'
        shake --check 'bash -c "$send" "INCR n" :2' -- bash -c "$retry" 'INCR n'
        shake --check 'bash -c "$send" "INCR n" :2' -- bash -c "$retry" 'SETNX n 1' | cut -c-13
        shake --check true -- false
        shake --faults fire -- true
        """#,
      output: "Run 2 failed with 1 fault: kv incr 1 drop after\n4\n9 runs passed\n0\n"
        + "Run 1 failed without any fault\n1\n2\n"),
    Case(
      rule: "a failed input keeps the program from starting",
      script: #""$LOUPE" serve -c 'kv PING' -c NOPE -- echo started 2>/dev/null; echo $?"#,
      output: "1\n"),
  ]

  @Test(arguments: cases)
  func `clients connect to the nodes of a served cluster`(example: Case) throws {
    let process = Process()
    process.executableURL = ProgramTests.program
    process.arguments = [
      "serve", "--timeout", "120", "-c", "kv SET seed 1", "-c", #"\topology kv quorum"#, "--",
      "bash", "-c", Self.prelude + example.script,
    ]
    process.environment = ["LOUPE": ProgramTests.program.path, "PATH": "/usr/bin:/bin"]
    let pipe = Pipe()
    (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(String(decoding: output, as: UTF8.self) == example.output)
  }
}
