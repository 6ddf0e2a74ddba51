import EngineAPI
import EngineHost
import Rendering
import TestKit
import Testing

@testable import Shell
@testable import Workbench

/// `\recover` in a later process, which has another seed and none of the files.
struct RecoveryTests {
  private final class Stored: StoredSession {
    let path: String
    let content: StoredContent
    var (ageSeconds, sizeBytes, isRemoved) = (0, 0, false)

    init(_ path: String, _ content: StoredContent) { (self.path, self.content) = (path, content) }
    func remove() { isRemoved = true }
  }

  private final class Storage: RecoveryStorage {
    var sessions: [Stored] = []
    var disks: [FaultyDisk] = []
    weak var running: Process?

    func create() -> any StoredSession {
      disks.append(FaultyDisk(MemoryDisk()))
      sessions.insert(Stored("copy \(disks.count)", .copy(disks[disks.count - 1])), at: 0)
      return sessions[0]
    }

    func endedSessions() -> [any StoredSession] {
      sessions.filter { !$0.isRemoved && $0 !== running?.recovery.copy?.stored }
    }
  }

  private final class Process {
    let (output, files, time) = (TextBuffer(), SessionFiles(), VirtualClock())
    let console: Console
    let recovery: SessionRecovery

    init(_ storage: Storage) {
      let workbench = Workbench(
        families: FamilyScript.all.map(\.family), disks: .memory, clock: WorkbenchClock(time),
        interrupt: InterruptFlag(), options: .init(seed: UInt64(storage.sessions.count)))
      console = Console(
        workbench: workbench, presentation: Presentation(), output: output, errors: output,
        files: files, stopwatch: time)
      console.sittingLog.keepLines()
      recovery = SessionRecovery(of: console, in: storage)
      (console.hooks.recovery, storage.running) = (recovery, self)
      _ = recovery.begin()
    }

    @discardableResult
    func type(_ lines: String...) -> String { type(lines) }

    @discardableResult
    func type(_ lines: [String]) -> String {
      for line in lines {
        _ = console.runText(line, keepsGoing: true)
        console.flushBeforeWaiting()
        recovery.update()
      }
      return output.take()
    }
  }

  private let storage = Storage()

  private func recovered() -> Process {
    let process = Process(storage)
    process.files.texts = [:]
    let reply = process.type("\\recover")
    #expect(reply.contains("recovered ") && !reply.lowercased().contains("warning"), "\(reply)")
    return process
  }

  private static let setups = FamilyScript.all.flatMap { script in
    ([""] + script.topologies.prefix(Effort.size(short: 1, long: .max))).map { [script.name, $0] }
  }

  @Test(arguments: setups)
  func `every family has the data of the last prompt, and goes on`(setup: [String]) throws {
    let script = try #require(FamilyScript.all.first { $0.name == setup[0] })
    func put(_ key: Int) -> [String] {
      ([script.put] + script.generate).map {
        $0.replacing("$K", with: "\(key)").replacing("$V", with: "v470\(key)")
      }
    }
    var process = Process(storage)
    process.type(
      [script.name] + script.setup + (setup[1].isEmpty ? [] : ["\\topology " + setup[1]]))
    for key in 1...2 {
      process.type(put(key) + (setup[1].isEmpty ? [] : ["\\advance 2s"]))
      let before = process.type(script.reads)
      process = recovered()
      #expect(before.contains("v470\(key)") && process.type(script.reads) == before)
    }
    #expect(storage.sessions.count == 1)
  }

  @Test(arguments: [
    (
      "CREATE DATABASE d;\n\\c d\nCREATE TABLE u AS SELECT 4711;", "BEGIN;\nDELETE FROM u;",
      "TABLE u;"
    ),
    ("CREATE TABLE p (password text);\nINSERT INTO p VALUES ('4711');", "", "TABLE p;"),
    ("\\import parts.csv", "", "SELECT 4709 + count(*) FROM parts;"),
    ("\\fork a\nUPDATE t SET n = 1;\n\\fork main", "\\fork a", "\\fork main\nTABLE t;"),
    ("\\topology raft\nDELETE FROM t;", "\\fork a", "\\topology standalone\nTABLE t;"),
    ("\\topology raft\n\\stop n1\n\\stop n2", "", "TABLE t;"),
    ("\\flow sql t to kv", "", "INSERT INTO t VALUES (47110);\nkv KEYS *47110*"),
    ("\\flow sql t to kv\n\\flow pause", "DELETE FROM t;", "kv KEYS *4711*"),
    ("doc db.t.insertOne({d: new Date(4711)});", "doc db.t.findOne() \\gset", "doc :d.getTime();"),
    ("\\operation a SELECT 4711", "", "\\operation"),
    ("queue queue.declare q\nqueue publish q 4711", "", "queue peek q"),
    ("\\clock +9h\nkv SET a 1 EX 4711", "", "kv TTL a"),
    ("kv\nSELECT 3\nSET a 4711", "MULTI", "GET a"),
  ])
  func `the sessions, forks, flows and clock return`(script: String, last: String, query: String) {
    Process(storage).type(
      "CREATE TABLE t (n int PRIMARY KEY);", "INSERT INTO t VALUES (4711);", script, last)
    let result = recovered().type(query)
    #expect(result.contains("4711") && !result.lowercased().contains("error"), "\(result)")
  }

  @Test(arguments: [
    "\\set password tiger", "CREATE ROLE r PASSWORD 'tiger';", "SET my.password = 'tiger';",
    "PREPARE p AS SELECT 1 FROM t WHERE password = 'tiger';", "doc var password = 'tiger'",
    "cypher :param password => 'tiger'", "queue rabbitmqctl add_user ann tiger",
  ])
  func `a credential is in no file`(line: String) throws {
    Process(storage).type("CREATE DATABASE d;", "\\c d", "CREATE TABLE t (password text);", line)
    for file in try storage.disks[0].image().files.values {
      #expect(!file.bytes.contains("tiger".utf8))
    }
    let reply = Process(storage).type("\\recover", "TABLE t;")
    let isStored = line.contains("ROLE") || line.contains("add_user")
    #expect(reply.contains("with a password") != isStored && !reply.contains("ERROR"), "\(reply)")
  }

  @Test func `a number means the session that was listed`() {
    Process(storage).type("kv SET a 1")
    let process = Process(storage)
    process.type("\\recover list")
    storage.sessions.insert(Stored("newer", .log(hasExited: true)), at: 0)
    #expect(process.type("\\recover drop 1").contains("have changed"))
    #expect(storage.endedSessions().count == 2)
  }

  @Test func `forks that a save leaves out stay in the copy`() {
    Process(storage).type("kv", "SET a 1", "\\fork x", "SET b 4711", "\\save out")
    #expect(recovered().type("GET b").contains("4711"))
  }

  @Test func `a copy that is deleted is written again`() throws {
    let process = Process(storage)
    process.type("kv SET a 4711")
    try storage.disks[0].remove(ImageStore.blocksName)
    process.type("kv SET b 1")
    #expect(recovered().type("kv GET a").contains("4711"))
  }

  @Test func `unsaved work is replaced only after a question, and is kept`() {
    Process(storage).type("kv SET a 4701")
    let process = Process(storage)
    process.console.hooks.confirm = { _ in false }
    #expect(process.type("kv SET a 4702", "\\recover", "kv GET a").contains("4702"))
    process.console.hooks.confirm = { _ in true }
    #expect(process.type("\\recover", "\\undo", "kv GET a").contains("4701"))
    #expect(process.type("\\recover", "kv GET a").contains("4702"))
  }

  @Test(arguments: [ImageStore.manifestName, ImageStore.blocksName])
  func `a damaged copy changes nothing, and stays`(name: String) throws {
    Process(storage).type("kv SET a 4701")
    try storage.disks[0].open(name, create: false).write(
      [UInt8](repeating: 0xEE, count: 1 << 20), at: 9)
    let process = Process(storage)
    process.console.hooks.confirm = { _ in true }
    let reply = process.type("kv SET a 4702", "\\recover", "kv GET a")
    #expect(
      reply.contains("is damaged") && reply.contains("4702") && !storage.sessions[1].isRemoved)
  }

  @Test func `a write that stops at any point leaves one whole state`() {
    for count in 0... {
      storage.sessions = []
      let process = Process(storage)
      process.type("kv SET a 4701", "CREATE TABLE t AS SELECT 4701 AS n;")
      let disk = storage.disks[storage.disks.count - 1]
      disk.fault = .failingFrom(disk.operationCount + count)
      let warning = process.type("kv SET a 4702\nUPDATE t SET n = 4702;", "TABLE t;")
      disk.fault = nil
      #expect(warning.ranges(of: "will lack").count == (disk.hasTriggered ? 1 : 0))
      let values = Process(storage).type("\\recover", "kv GET a", "TABLE t;")
      #expect([0, 2].contains(values.ranges(of: "4701").count) && values.contains("470"))
      guard warning.contains("will lack") else { return #expect(values.contains("4702")) }
    }
  }

  @Test func `a small write to large data costs a few blocks, and a full copy is refused`() throws {
    let disk = FaultyDisk(MemoryDisk())
    let store = ImageStore(disk, sizeBytesMax: 5 << 20)
    var image = DiskImage(files: ["log": BlockedBytes([UInt8](repeating: 7, count: 4 << 20))])
    try store.write([image, image], summary: [], state: [])
    for index in 0..<40 {
      let start = disk.operationCount
      [UInt8(index)].withUnsafeBytes { image.files["log"]?.write($0, at: index << 16) }
      try store.write([image], summary: [], state: [])
      #expect(disk.operations[start...].count { $0 == "write blocks" } == 1)
    }
    let large = DiskImage(files: ["log": BlockedBytes([UInt8](repeating: 8, count: 6 << 20))])
    #expect(throws: DiskError.self) { try store.write([large], summary: [], state: []) }
    #expect(try ImageStore(disk).read().images == [image] && ImageStore(disk).isOutdated)
  }

  @Test func `copies are bounded in number, size and age, and logs are not`() {
    func kept() -> [String] {
      withExtendedLifetime(Process(storage)) { storage.endedSessions().map(\.path) }
    }
    Process(storage).type("kv GET a", "kv SET a 1", "\\undo")
    #expect(kept() == [])
    storage.sessions = [Stored("log", .log(hasExited: true))]
    (storage.sessions[0].ageSeconds, storage.disks) = (.max, [])
    for _ in 1...6 { Process(storage).type("kv SET a 1") }
    #expect(kept() == ["copy 6", "copy 5", "copy 4", "copy 3", "copy 2", "log"])
    storage.sessions[4].ageSeconds = 31 * 86400
    for index in 0...1 { storage.sessions[index].sizeBytes = 600 << 20 }
    #expect(kept() == ["copy 6", "copy 4", "copy 3", "log"])
  }

  @Test func `a file of the last release runs in the right database, and stays`() {
    storage.sessions = [Stored("log", .log(hasExited: false))]
    let process = Process(storage)
    process.files.texts["log"] = #"""
      {"session":"-","text":"\\start\n60191 1799461812505"}
      {"session":"sql","text":"CREATE TABLE t AS SELECT 4701 WHERE now() > '2027-01-09' AND now() < '2027-01-10';"}
      {"session":"sql","text":"CREATE DATABASE shop;"}
      {"session":"sql","text":"\\omitted\n"}
      {"session":"-","text":"\\line\n[\"command\",\"\\\\c shop\",\"sql\",\"\",\"0\",\"\",\"\",\"0\",\"0\",\"0\"]"}
      {"session":"-","text":"\\time\n1799461812630"}
      {"session":"sql","text":"CREATE TABLE t (n int PRIMARY KEY);"}
      {"session":"sql","text":"\\import parts.csv"}
      {"session":"-","text":"\\line\n[\"typo\",\"\",\"\",\"\",\"0\",\"\",\"\",\"0\",\"0\",\"0\"]"}
      {"session":"sql","text":"\\copy\nCOPY t FROM STDIN csv header;\nn\n4702\n"}
      {"session":"","text":"\\run s.sql"}
      {"session":"sql","text":"INSERT INTO t VALUES (4708);"}
      {"session":"sql","text":"INSERT INTO t VALUES (4709);"}
      {"session":"","text":""}
      {"session":"sql","text":"\\undo "}
      {"session":"sql","text":"\\import gone.csv"}
      {"session":"sql","text":"DELETE FROM t;"}
      {"interrupted":true}
      {"session":"sql","text":"DROP TAB
      """#
    #expect(process.type("\\recover list").contains("of 0.4.0"))
    let reply = process.type("\\recover")
    #expect(reply.contains("gone.csv") && reply.contains("1 statement failed"), "\(reply)")
    let rows = process.type("TABLE t;", "TABLE parts;", "\\c postgres", "TABLE t;")
    #expect(rows.matches(of: /470\d|bolt/).map(\.output) == ["4702", "4701"], "\(rows)")
    #expect(storage.endedSessions().map(\.path) == ["log"])
  }
}
