import KeyValueFamily
import Server
import ServerKit
import Testing

struct RESPTests {
  @Test(arguments: [
    ("*1\r\n$4\r\nPING\r\n", "+PONG\r\n"), ("PING\r\n", "+PONG\r\n"),
    ("SET a 1\r\nGET a\r\nGET b\r\n", "+OK\r\n$1\r\n1\r\n$-1\r\n"),
    ("HELLO 3\r\n", "%7\r\n$6\r\nserver\r\n$5\r\nredis\r\n"),
    ("SUBSCRIBE a b\r\n", "*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n*3\r\n"),
    ("*0\r\n*-1\r\nPING\r\n", "+PONG\r\n"),
    ("NOPE\r\n", "-ERR unknown command 'NOPE'"), ("CLIENT REPLY OFF\r\nPING\r\n", ""),
  ])
  func repliesToRequests(_ sent: String, _ beginning: String) {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    let reply = harness.send(sent, from: 1)
    #expect(reply.hasPrefix(beginning) && reply.isEmpty == beginning.isEmpty, "\(reply)")
  }

  /// The replies are those of Redis 7.0 in cluster mode, except that DBSIZE counts all shards.
  @Test(arguments: [
    (["SET|a b|1", "SET|b|2", "SET|a|3", "DBSIZE", "GET|a b"], ":3\r\n$1\r\n1\r\n"),
    (["MGET|a|b"], "-CROSSSLOT Keys in request don't hash to the same slot\r\n"),
    (["MULTI", "PING", "INCR|a", "EXEC"], "*2\r\n+PONG\r\n:1\r\n"),
    (
      ["MULTI", "MGET|a|b", "EXEC"],
      "-EXECABORT Transaction discarded because of previous errors.\r\n"
    ),
    (["CLUSTER|KEYSLOT|a b"], ":9817\r\n"),
    (["SELECT|1"], "-ERR SELECT is not allowed in cluster mode\r\n"),
    (["HELLO|3", "SET|a|1", "RANDOMKEY", "GET|c"], "$1\r\na\r\n_\r\n"),
    (["SET|a|1", "SET|b|1", "FLUSHALL", "KEYS|*"], "*0\r\n"),
  ])
  func `a driver's commands are routed on shards`(commands: [String], ending: String) throws {
    let harness = Harness([keyValueFamily])
    try harness.shard()
    let arrays = commands.map { command in
      let words = command.split(separator: "|")
      return "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
    }
    let reply = harness.send(arrays.joined(), from: harness.connect())
    #expect(reply.hasSuffix(ending), "\(reply)")
  }

  /// The replies are those of Redis 7.0, with one character per byte.
  @Test(arguments: [
    (#"return {ok="a\255b"}"#, "+a\u{FF}b\r\n"),
    (#"return {err="E a\255\nb"}"#, "-E a\u{FF} b\r\n"),
    (#"return {{err="E \226\130"}}"#, "*1\r\n-E \u{E2}\u{82}\r\n"),
    (#"return redis.status_reply("\200").ok"#, "$1\r\n\u{C8}\r\n"),
    (#"return redis.error_reply("\200")"#, "-ERR \u{C8}\r\n"),
    (#"return redis.error_reply("no stock")"#, "-no stock\r\n"),
    (#"return {err="\200"}"#, "-\u{C8}\r\n"),
    (#"error("\200")"#, "-ERR user_script:1: \u{C8} script: "),
    (#"return {err=""}"#, "-\r\n"),
    (#"return {err="\na"}"#, "- a\r\n"),
    (#"return {err="a b\r\n"}"#, "-a b\r\n"),
    (#"return {ok="a\0b c"}"#, "+a\r\n"),
    (#"return redis.error_reply("a\0b c")"#, "-ERR a\r\n"),
    (#"return redis.error_reply("a \nb\n").err"#, "$3\r\na b\r\n"),
    (#"return redis.error_reply("a \204\129b")"#, "-a \u{CC}\u{81}b\r\n"),
    (#"error({err="a b\0c"})"#, "-a b script: "),
    // Valid text that looks like an escaped byte.
    (
      #"return {ok="\239\191\189\243\160\132\128"}"#,
      "+\u{EF}\u{BF}\u{BD}\u{F3}\u{A0}\u{84}\u{80}\r\n"
    ),
  ])
  func `a script's status or error keeps its bytes`(script: String, beginning: String) {
    let harness = Harness([keyValueFamily])
    let request = "*3\r\n$4\r\nEVAL\r\n$\(script.utf8.count)\r\n\(script)\r\n$1\r\n0\r\n"
    let reply = harness.send(Array(request.utf8), from: harness.connect())
    #expect(reply.starts(with: beginning.unicodeScalars.map { UInt8($0.value) }), "\(reply)")
  }

  @Test func `a script's error does not close the connection`() {
    let harness = Harness([keyValueFamily])
    let request = "EVAL \"return {err='ERR max number of clients reached'}\" 0\r\nPING\r\n"
    let reply = harness.send(Array(request.utf8), from: harness.connect())
    #expect(reply == Array("-ERR max number of clients reached\r\n+PONG\r\n".utf8))
  }

  @Test func `a message that a script publishes at another shard is delivered`() throws {
    let harness = Harness([keyValueFamily])
    try harness.shard()
    let (subscriber, publisher) = (harness.connect(), harness.connect())
    _ = harness.send("SUBSCRIBE news\r\n", from: subscriber)
    _ = harness.send("EVAL \"return redis.call('PUBLISH', 'news', 'hi')\" 1 a\r\n", from: publisher)
    let message = String(decoding: harness.take(subscriber), as: UTF8.self)
    #expect(message == "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$2\r\nhi\r\n")
  }

  /// Above a few thousand keys, the session looks ahead at a pipeline's requests before running
  /// them.
  @Test func repliesToAPipelineOverManyKeys() {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    func request(_ words: String...) -> String {
      "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
    }
    let sets = (0..<6000).map { request("SET", "k\($0)", "\($0 % 10)") }
    #expect(harness.send(sets.joined(), from: 1) == String(repeating: "+OK\r\n", count: 6000))
    let mixed =
      request("GET", "k17") + "*0\r\n" + request("PING") + "GET k5\r\n" + request("GET", "x")
    let replies = "$1\r\n7\r\n+PONG\r\n$1\r\n5\r\n$-1\r\n"
    #expect(
      harness.send(mixed + mixed + "*2\r\n$3\r\nGET\r\n$2\r\nk", from: 1) == replies + replies)
    #expect(harness.send("9\r\n", from: 1) == "$1\r\n9\r\n")
  }

  @Test func acceptsFragmentedRequests() {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    let sent = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$5\r\nhello\r\n*2\r\n$3\r\nGET\r\n$1\r\na\r\n"
    let replies = sent.map { harness.send(String($0), from: 1) }
    // Swift treats CRLF as a single `Character`.
    #expect(replies.joined() == "+OK\r\n$5\r\nhello\r\n")
  }

  @Test(arguments: [
    ("*x\r\n", "-ERR Protocol error: invalid multibulk length\r\n"),
    ("*1\r\nPING\r\n", "-ERR Protocol error: expected '$', got 'P'\r\n"),
    ("*1\r\n$-5\r\n", "-ERR Protocol error: invalid bulk length\r\n"),
    ("*9999999999\r\n", "-ERR Protocol error: invalid multibulk length\r\n"),
    ("POST / HTTP/1.1\r\nHost: a\r\n\r\nFLUSHALL\r\n", ""),
  ])
  func disconnectsOnProtocolError(_ sent: String, _ reply: String) {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    #expect(harness.send(sent, from: 1) == reply)
    #expect(harness.closedClients == [1])
  }

  @Test func repliesWhenABlockedCommandCompletes() {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    harness.open(2, "kv")
    #expect(harness.send("BLPOP q 0\r\nPING\r\n", from: 1) == "")
    #expect(harness.send("RPUSH q x\r\n", from: 2) == ":1\r\n")
    #expect(
      String(decoding: harness.take(1), as: UTF8.self)
        == "*2\r\n$1\r\nq\r\n$1\r\nx\r\n+PONG\r\n")
  }

  @Test func deliversPublishedMessagesToSubscribers() {
    let harness = Harness([keyValueFamily])
    harness.open(1, "kv")
    harness.open(2, "kv")
    _ = harness.send("SUBSCRIBE news\r\n", from: 1)
    #expect(harness.send("PUBLISH news hi\r\n", from: 2) == ":1\r\n")
    #expect(
      String(decoding: harness.take(1), as: UTF8.self)
        == "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$2\r\nhi\r\n")
    harness.disconnect(1)
    #expect(harness.send("PUBLISH news hi\r\n", from: 2) == ":0\r\n")
  }
}
