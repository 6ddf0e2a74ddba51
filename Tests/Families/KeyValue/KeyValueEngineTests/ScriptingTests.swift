import EngineAPI
import Testing

@testable import KeyValueEngine

@Suite struct ScriptingTests {
  /// A script that writes and then loops forever. Canceling it must roll back its writes.
  private static let endless =
    "redis.call('SET', 'a', 2) redis.call('SADD', 's', 'x') while true do end"

  @Test(arguments: ["", "always"])
  func `a canceled script rolls back its changes`(sync: String) throws {
    let harness = try Harness()
    if !sync.isEmpty { _ = harness.run("CONFIG SET appendfsync \(sync)") }
    _ = harness.run("SET a 1")
    harness.engine.environment.interrupt.set()
    #expect(harness.run("EVAL \"\(Self.endless)\" 0") == "(error) the statement was cancelled")
    harness.engine.environment.interrupt.clear()
    #expect(harness.run("GET a") == "\"1\"")
    #expect(harness.run("EXISTS s") == "(integer) 0")
    _ = harness.run("INCR a")
    #expect(harness.run("EVAL \"return redis.call('GET', 'a')\" 0") == "\"2\"")
  }

  /// The rollback replays the log while the interrupt is still set.
  @Test func `a canceled script keeps the results of earlier interruptible commands`() throws {
    let harness = try Harness()
    for line in [
      "SADD a 1 2", "SUNIONSTORE b a a", "SORT a STORE c", "ZUNIONSTORE d 1 a",
      "ZRANGESTORE e d 0 -1",
    ] { _ = harness.run(line) }
    let before = harness.contents
    harness.engine.environment.interrupt.set()
    #expect(harness.run("EVAL \"\(Self.endless)\" 0") == "(error) the statement was cancelled")
    #expect(before.count == 5 && harness.contents == before)
  }

  @Test func `canceling a script rolls back the enclosing transaction`() throws {
    let harness = try Harness()
    for line in ["SET a 1", "MULTI", "SET b 1", "EVAL \"\(Self.endless)\" 0", "SET c 1"] {
      _ = harness.run(line)
    }
    harness.engine.environment.interrupt.set()
    #expect(harness.run("EXEC") == "(error) the statement was cancelled")
    harness.engine.environment.interrupt.clear()
    #expect(harness.run("MGET a b c") == "1) \"1\"\n2) (nil)\n3) (nil)")
  }

  /// These scripts catch every error, but must not be able to catch a cancellation.
  @Test func `a script cannot block its cancellation`() throws {
    let harness = try Harness()
    harness.engine.environment.interrupt.set()
    for body in [
      "while true do pcall(function() while true do end end) end",
      "local c = coroutine.wrap(function() while true do end end) while true do pcall(c) end",
      "while true do xpcall(function() while true do end end, function() return 1 end) end",
    ] {
      #expect(
        harness.run("EVAL \"\(body)\" 0") == "(error) the statement was cancelled", "\(body)")
    }
  }

  private final class NoMemory: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 0 }
  }

  @Test func `a script cannot allocate more than the free memory`() throws {
    let budget = StatementBudget(
      interrupt: InterruptFlag(), memory: NoMemory(), intervalBytes: 8 << 20)
    let engine = try KeyValueEngine(
      environment: Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let session = engine.openSession(named: "main")
    for body in ["return string.rep('x', 1e8)", "local t = {} while true do t[#t + 1] = {} end"] {
      #expect(throws: EngineError.self) { try session.execute("EVAL \"\(body)\" 0") }
    }
    _ = try session.execute("EVAL 'return 1' 0")
  }

  /// Logs written by earlier releases contain payloads in this format.
  @Test func `RESTORE accepts the DUMP format of earlier releases`() throws {
    let harness = try Harness()
    _ = harness.run("SADD s a b c")
    let entry = try #require(
      harness.engine.keyspace.databases[0].pointee.table.entries.first { _ in true })
    var payload: [UInt8] = []
    harness.engine.keyspace.codec.encode(entry, into: &payload)
    payload.append(1)
    withUnsafeBytes(of: CRC32C.checksum(payload).littleEndian) { payload.append(contentsOf: $0) }
    #expect(harness.run("RESTORE t 0 \(QuotedBytes.text(of: payload))") == "OK")
    #expect(harness.run("SINTERCARD 2 s t") == "(integer) 3")
  }

  /// Deeply nested tables and patterns must not overflow the stack.
  @Test(arguments: [
    "local t = {} t[1] = t return t", "local t = {} t.a = t return cjson.encode(t)",
    "return cjson.decode(string.rep('[', 100000))",
    "local function f() return 1 + f() end return f()",
    "return string.find(string.rep('a', 100000), string.rep('a?', 100000))",
    "return cmsgpack.unpack(string.rep(string.char(0x91), 100000))",
    "local t = {} for i = 1, 100000 do t = {t} end return t",
    "local t = {} for i = 1, 100000 do t = {t} end return cmsgpack.pack(t)",
    "return loadstring(string.rep('(', 100000))", "return unpack({}, 1, 1e8)",
    "return setmetatable({}, {__index = function(t, k) return t[k] end}).x",
  ])
  func `excessive nesting is rejected`(body: String) throws {
    let harness = try Harness()
    _ = harness.run("EVAL \"\(body)\" 0")
    #expect(harness.run("EVAL 'return 1' 0") == "(integer) 1")
  }

  /// A client that interpolates values into its scripts sends a new script each time.
  @Test func `scripts cached by EVAL are evicted when the cache is full`() throws {
    let harness = try Harness()
    let first = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db"
    _ = harness.run("EVAL 'return 1' 0")
    for number in 0...ScriptCache.evaluatedCountMax {
      _ = harness.run("EVAL 'return \(number) ' 0")
    }
    #expect(harness.run("SCRIPT EXISTS \(first)") == "1) (integer) 0")
    #expect(harness.engine.scripts.count == ScriptCache.evaluatedCountMax)
  }

  @Test func `random values in scripts are reproduced on replay from an image`() throws {
    let disk = MemoryDisk()
    let live = try Harness(disk: disk)
    let lines = [
      "SCRIPT LOAD 'return math.random(1000)'",
      "EVAL \"return {math.random(1000), tostring({}), redis.call('SPOP', 's')}\" 0",
      "SADD s a b c d e f g h i j k l m n",
      "EVALSHA \(SHA1.text(of: Array("return math.random(1000)".utf8))) 0",
    ]
    for line in lines { _ = live.run(line) }
    try live.engine.flushBuffers()
    let image = try disk.image()
    live.engine.reseed(7)
    let replayed = try Harness(disk: MemoryDisk(image), seed: 7, clock: live.clock.copy)
    for statement in live.engine.restoreStatements ?? [] { _ = replayed.run(statement) }
    for line in lines.reversed() + lines { #expect(live.run(line) == replayed.run(line)) }
  }
}

extension SHA1 {
  static func text(of bytes: [UInt8]) -> String { bytes.withUnsafeBytes { text(of: $0) } }
}
