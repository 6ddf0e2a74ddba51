import Foundation
import Testing

/// Tests server and client over real sockets: `loupe serve` runs a shell script, in which a second
/// loupe connects.
@Suite struct ServingProgramTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var rule: String
    /// An `sh` script that can use the variables that `loupe serve` sets.
    var script: String
    var output: String

    var testDescription: String { rule }
  }

  static let cases = [
    Case(
      rule: "what one connection writes, the next one reads",
      script: "$LOUPE $REDIS_URL -c 'SET a 1' && $LOUPE $REDIS_URL -c 'GET a'", output: "OK\n1\n"),
    Case(
      rule: "what does not fit into a socket arrives, in both directions",
      script: """
        { printf 'SET a '; head -c 12000000 /dev/zero | tr '\\0' x; echo; echo GET a; } |
          $LOUPE $REDIS_URL | wc -c | tr -d ' '
        """, output: "12000004\n"),
    Case(
      rule: "a statement that runs is stopped from another connection",
      script: """
        $LOUPE $DATABASE_URL --timeout 2 -c 'DO $$ BEGIN LOOP END LOOP; END $$' 2>&1 | head -1
        $LOUPE $DATABASE_URL -c 'SELECT 1 AS next'
        """, output: "ERROR 57014: canceling statement due to user request\nnext\n1\n"),
    Case(
      rule: "a script continues when its client has gone, and can be killed",
      script: """
        $LOUPE $REDIS_URL -c 'CONFIG SET busy-reply-threshold 100'
        $LOUPE $REDIS_URL --timeout 2 -c 'EVAL "while true do end" 0' 2>/dev/null
        $LOUPE $REDIS_URL -c 'SCRIPT KILL'
        $LOUPE $REDIS_URL -c PING
        """, output: "OK\nOK\nPONG\n"),
    Case(
      rule: "the monitor shows a statement while it runs",
      script: """
        $LOUPE $DATABASE_URL --timeout 60 -c 'DO $$ BEGIN LOOP END LOOP; END $$' >/dev/null 2>&1 &
        until $LOUPE control '\\view requests filter=LOOP' | grep -o running; do sleep 0.1; done
        kill $!
        """, output: "running\n"),
    Case(
      rule: "a certificate is checked",
      script: """
        $LOUPE "rediss://localhost:$REDIS_PORT?ca=$PEM" -c '\\conninfo' | grep -o 'over TLS'
        $LOUPE "postgresql://postgres@localhost:$PGPORT?sslmode=verify-full&ca=$PEM" -c 'SELECT 1 a'
        $LOUPE "rediss://127.0.0.1:$REDIS_PORT?ca=$PEM" -c PING 2>&1 | grep -o 'address mismatch'
        $LOUPE "rediss://localhost:$REDIS_PORT" -c PING 2>&1 | grep -o 'cannot verify'
        """, output: "over TLS\na\n1\naddress mismatch\ncannot verify\n"),
  ]

  @Test(arguments: cases)
  func `a program run by serve gets the expected responses`(example: Case) throws {
    let certificate = "\(NSTemporaryDirectory())/loupe-\(UInt64.random(in: 0 ... .max)).pem"
    defer { try? FileManager.default.removeItem(atPath: certificate) }
    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = [
      "-c",
      """
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \
        -keyout "$PEM" -out "$PEM" 2>/dev/null
      exec "$LOUPE" serve --certificate "$PEM" --timeout 120 -- sh -c "$0"
      """, example.script,
    ]
    process.environment = [
      "LOUPE": ProgramTests.program.path, "PEM": certificate, "PATH": "/usr/bin:/bin",
    ]
    let pipe = Pipe()
    process.standardOutput = pipe
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(String(decoding: output, as: UTF8.self) == example.output)
  }
}
