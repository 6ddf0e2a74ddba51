import EngineAPI
import Foundation
import TestKit
import Testing

/// A copy of a folder whose process still runs is what a kill would leave.
struct KilledFolderTests {
  private typealias Entries = [String: ScratchFolder.Entry]

  private static let setups = FamilyScript.all.flatMap { script in
    (["standalone"] + script.topologies).map { "\(script.name) \($0)" }
  }
  private static let all = FamilyScript.keys.map { "zq\($0)" }
  private static let damages: [@Sendable (Data) -> Data] = [
    { $0.dropLast() }, { $0.prefix($0.count / 2) }, { $0.prefix(24) },
    { $0.dropLast(9) + Data(count: min(9, $0.count)) },
    { $0.dropLast() + $0.suffix(1).map { $0 ^ 1 } },
  ]

  private static func start(_ setup: String, _ files: SessionFiles) -> (FamilyScript, FolderRun) {
    let script = FamilyScript.all.first { setup.hasPrefix($0.name + " ") } ?? .sql
    files.root["data"] = .folder
    let run = FolderRun(script, files)
    let topology = setup.hasSuffix("standalone") ? [] : ["\\topology \(setup)"]
    // Without kv's `appendfsync always`, its newest writes are not synced.
    for line in (script.name == "kv" ? [] : script.setup) + topology {
      #expect(run.type(line) != nil, "\(run.transcript)")
    }
    return (script, run)
  }

  private static func open(_ entries: Entries, _ script: FamilyScript, _ files: SessionFiles)
    -> FolderRun
  {
    files.root.fill("killed", with: entries)
    return FolderRun(script, files, "killed")
  }

  @Test(
    arguments: Effort.size(
      short: setups.filter { $0.hasSuffix("standalone") } + ["kv sentinel", "sql raft"],
      long: setups))
  func `damage to the newest writes is reported, and a kill alone is not`(setup: String) {
    Fuzzing.onLargeStack {
      let files = SessionFiles()
      let (script, run) = Self.start(setup, files)
      for key in FamilyScript.keys {
        run.type(script.put.replacing("$K", with: "\(key)").replacing("$V", with: "zq\(key)"))
        run.acknowledge()
      }
      let intact = files.root.entries(in: "data")
      do {
        let next = Self.open(intact, script, files)
        #expect(next.values(waits: true) == Self.all && !next.transcript.contains("WARNING"))
      }
      var cases: [(name: String, data: Data)] = []
      for case (let name, .file(let data)) in intact.sorted(by: { $0.key < $1.key })
      where data.firstRange(of: Data("zq4".utf8)) != nil {
        cases += Self.damages.map { (name, Data($0(data))) }.filter { $0.1 != data }
      }
      for (name, data) in Effort.sample(cases, oneIn: max(1, cases.count / 2)) {
        let damaged = intact.merging([name: .file(data)]) { $1 }
        Self.checkReports(of: name, in: damaged, script, files)
      }
    }
  }

  private static func checkReports(
    of name: String, in damaged: Entries, _ script: FamilyScript, _ files: SessionFiles
  ) {
    for opensFirst in [true, false] {
      files.root["copy"] = nil
      var report = ""
      do {
        let run = open(damaged, script, files)
        if opensFirst, let found = run.values(waits: true), found != all {
          #expect(run.transcript.contains(name), "\(run.transcript)")
        }
        report = run.type("\\salvage copy") ?? ""
      }
      let found = FolderRun(script, files, "copy").values(waits: true)
      #expect(found == all || report.contains("\n  - "), "\(name): \(report)")
    }
  }

  @Test(arguments: [true, false])
  func `a torn tail is reported only if it may be damage`(hasInventory: Bool) throws {
    let files = SessionFiles()
    let (script, run) = Self.start("kv standalone", files)
    run.type("SET k1 zq1")
    run.acknowledge()
    var entries = files.root.entries(in: "data")
    guard case .file(let data)? = entries["kv/log-0000000000000000"] else {
      throw RandomSession.Violation(description: "the log is missing")
    }
    entries["kv/log-0000000000000000"] = .file(data + [1, 2, 3])
    let kept = entries.filter { hasInventory || !$0.key.contains("inventory-") }
    let next = Self.open(kept, script, files)
    #expect(next.values() == ["zq1"])
    #expect(next.transcript.contains("has lost its last 3 bytes") == !hasInventory)
  }

  @Test(
    arguments: Effort.size(
      short: setups.filter { $0.hasSuffix("standalone") } + ["doc sharded"],
      long: setups.filter { !["sql sharded by=id", "kv quorum"].contains($0) }))
  func `a killed import leaves nothing, or is reported once`(setup: String) {
    Fuzzing.onLargeStack {
      let files = SessionFiles()
      let (script, run) = Self.start(setup, files)
      var killed = Entries()
      run.afterEachImportedBatch { killed = files.root.entries(in: "data") }
      #expect(run.type("\\import parts.csv") != nil, "\(run.transcript)")
      let notice = "the import of parts.csv did not finish, and has left up to 2 rows in "
      func isReported(_ run: FolderRun) -> Bool {
        run.type("\\checkpoint")
        return run.transcript.contains(notice)
      }
      let isAtomic =
        ["sql", "cypher"].contains(script.name)
        || ["doc standalone", "doc raft"].contains(setup)
      #expect(isReported(Self.open(killed, script, files)) == !isAtomic)
      #expect(!isReported(FolderRun(script, files, "killed")))
      #expect(!isReported(Self.open(files.root.entries(in: "data"), script, files)))
    }
  }
}
