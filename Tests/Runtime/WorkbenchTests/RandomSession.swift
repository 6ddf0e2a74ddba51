import EngineAPI
import EngineHost
import Foundation
import Rendering
import Shell
import Workbench

/// A prompt with all families, driven only by typed lines.
///
/// Invariants:
/// 1. Reads return the acknowledged writes. After an action that may lose writes, the model starts
///    again from the next read.
/// 2. A round trip, such as `\undo` and `\redo`, changes no data, including generated values.
/// 3. Generated IDs are unique.
/// 4. If `\flow` reports that every change has arrived, its target equals its source.
/// 5. No line fails because of a replay or an internal error.
/// 6. Every engine is freed when the session ends.
/// 7. The user's own files in a data folder stay byte for byte the same.
/// 8. A data folder opens without damage after the session.
final class RandomSession {
  /// An action on a family. It has its own seed, so that removing a step does not change others.
  struct Step: CustomStringConvertible {
    var action: SessionAction
    var script: FamilyScript
    var seed: UInt64

    var description: String { "\(script.name): \(action.name)" }
  }

  struct Violation: Error, CustomStringConvertible {
    var description: String
  }

  /// The engines that have been opened. Only the session's thread uses it.
  private final class Engines: @unchecked Sendable {
    struct Reference {
      weak var engine: (any Engine)?
      var family: String
    }

    var references: [Reference] = []
  }

  let files: SessionFiles
  var random = SeededRandom(seed: 0)
  /// The family of the current step.
  private(set) var script = FamilyScript.sql
  private(set) var used: [FamilyScript] = []
  /// The acknowledged values of each family; no entry if they are unknown.
  var model: [String: [String]] = [:]
  /// The ends of the session's flow. They stay the same when it is started again.
  var flowEnds: (source: FamilyScript, target: FamilyScript)?
  var isInFolder: Bool { !console.workbench.store.isInMemory }
  private(set) var lines: [String] = []
  /// The results of the last line, and its errors and notices.
  private(set) var reply = (output: "", errors: "")
  private let console: Console
  private let output = TextBuffer()
  private let errors = TextBuffer()
  private var valueCount = 0

  private init(_ engines: Engines, _ files: SessionFiles, folder: String?) {
    self.files = files
    let families = FamilyScript.all.map { script in
      var family = script.family
      family.open = { (environment) throws(EngineError) in
        let engine = try script.family.open(environment)
        engines.references.append(.init(engine: engine, family: script.name))
        return engine
      }
      return family
    }
    let workbench = Workbench(
      families: families, disks: folder.map { DiskProvider(files.openFolder($0).tree) } ?? .memory,
      folderPath: folder, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()))
    workbench.store.reportDamage = { [errors] in errors.write("is damaged: \($0.message)\n") }
    console = Console(
      workbench: workbench, presentation: Presentation(format: .tsv), output: output,
      errors: errors, files: files)
    console.hooks.sleep = { [clock = workbench.clock] in clock.advance(byMilliseconds: Int64($0)) }
  }

  /// - Returns: the first violation and the lines that led to it; nil if there is none.
  static func failure(of steps: [Step], startsInFolder: Bool) -> String? {
    let (engines, files) = (Engines(), SessionFiles())
    if startsInFolder { files.root["project"] = .folder }
    var (violation, lines, folder) = RandomSession(
      engines, files, folder: startsInFolder ? "project" : nil
    ).play(steps)
    if violation == nil, let folder {
      violation = RandomSession(engines, files, folder: folder).reopen(steps.map(\.script))
    }
    let leaked = engines.references.filter { $0.engine != nil }.map(\.family)
    let failure = violation ?? (leaked.isEmpty ? nil : "engines were not freed: \(leaked)")
    return failure.map { ([$0] + lines).joined(separator: "\n    ") }
  }

  private func play(_ steps: [Step]) -> (violation: String?, lines: [String], folder: String?) {
    let families = Set(steps.map(\.script.name)).sorted()
    do {
      for (index, step) in steps.enumerated() {
        random = SeededRandom(seed: step.seed)
        if let folder = console.workbench.store.folderPath, index < 2 || random.chance(1, in: 4) {
          try checkForeignFiles()
          files.addForeignFiles(to: folder, families: families)
        }
        try use(step.script)
        try step.action.run(self)
        // Reads are steps too, so they must not always separate two actions.
        if random.chance(1, in: 2) { try check() }
      }
      try check()
      if isInFolder { try console.workbench.endProcess() }
      try checkForeignFiles()
      return (nil, lines, console.workbench.store.folderPath)
    } catch { return ("\(error)", lines, nil) }
  }

  /// Opens the folder of a session that has ended, and deletes its data.
  private func reopen(_ scripts: [FamilyScript]) -> String? {
    do {
      for name in Set(scripts.map(\.name)).sorted() {
        try require("\\restart \(name)")
        try type("\\topology \(name) standalone")
        try require("\\reset \(name)")
      }
      try checkForeignFiles()
      return nil
    } catch { return "after reopening: \(error)" }
  }

  private func checkForeignFiles() throws {
    let changed = files.changedForeignFiles
    try expect(changed.isEmpty, "the user's files have changed: \(changed)")
  }

  // MARK: - Typing

  /// - Returns: whether the line succeeded.
  @discardableResult
  func type(_ line: String) throws -> Bool {
    lines.append(line)
    let status = console.runText(line)
    console.flushBeforeWaiting()
    reply = (output.take(), errors.take())
    let isDamaged = ["is damaged", "' is missing", "Loupe's files"].contains {
      reply.errors.contains($0)
    }
    try expect(!isDamaged, "\(line) found damage: \(reply.errors)")
    guard status != .ok else { return true }
    let isBug = ["replay", "internal error", "XX000"].contains { reply.errors.contains($0) }
    try expect(!isBug, "\(line) failed: \(reply.errors)")
    return false
  }

  func require(_ line: String) throws {
    try expect(try type(line), "\(line) failed: \(reply.errors)\(reply.output)")
  }

  func expect(_ condition: Bool, _ message: @autoclosure () -> String) throws {
    if !condition { throw Violation(description: message()) }
  }

  /// Switches to a family, and creates its tables on first use.
  func use(_ script: FamilyScript) throws {
    self.script = script
    try require(script.name)
    guard !used.contains(where: { $0.name == script.name }) else { return }
    used.append(script)
    for line in script.setup { try require(line) }
    model[script.name] = []
  }

  /// A write of a new value, such as `zq3_17` for key 3.
  func nextWrite() -> (line: String, value: String) {
    let key = random.choice(Array(FamilyScript.keys))
    valueCount += 1
    let value = "zq\(key)_\(valueCount)"
    return (script.put.replacing("$K", with: "\(key)").replacing("$V", with: value), value)
  }

  func acknowledge(_ value: String) {
    if script.delete != nil { model[script.name]?.removeAll { $0.prefix(4) == value.prefix(4) } }
    model[script.name]?.append(value)
  }

  var isLoadRunning: Bool { console.workbench.loads.isRunning }
  /// `\flow` does not report a pause if the flow has also stopped.
  var isFlowPaused: Bool { console.workbench.flows.running.contains(where: \.isPaused) }
  var familiesAfterDiskError: [String] {
    console.workbench.engines.openHosts.filter {
      $0.journal.unavailableReason?.contains("disk error") == true
    }.map(\.family.name)
  }

  func isCluster() throws -> Bool { try type("\\nodes") }

  /// The name of the current fork, which for a cluster is its topology.
  func currentFork() throws -> String {
    try require("\\fork")
    let row = reply.output.split(separator: "\n").first { $0.contains("\tcurrent") }
    return String(row?.prefix { $0 != "\t" } ?? "")
  }

  // MARK: - Checking

  /// The sorted output of reads in a second session. Some topologies refuse some reads.
  private func read(_ reads: [String], of script: FamilyScript) throws -> [String] {
    try reads.flatMap { line in
      try type("\(script.name)/R \(line)")
        ? reply.output.split(separator: "\n").map(String.init) : ["failed: \(line)"]
    }.sorted()
  }

  private func words(in rows: [String]) -> [String] {
    rows.flatMap { $0.split { !$0.isLetter && !$0.isNumber && !"_-".contains($0) } }.map(
      String.init)
  }

  private func values(in rows: [String]) -> [String] {
    // A generated ID, which is longer, can start with the same letters.
    words(in: rows).filter { $0.hasPrefix("zq") && $0.count < 20 }.sorted()
  }

  private func deliveredValues(in target: FamilyScript) throws -> [String] {
    let reads = FamilyScript.keys.map {
      target.name == "kv" ? "HGET t:\($0) v" : "GET /t/_doc/\($0)"
    }
    return values(in: try read(reads, of: target))
  }

  func state() throws -> [String: [String]] {
    var state: [String: [String]] = [:]
    for script in used { state[script.name] = try read(script.reads, of: script) }
    if let flowEnds { state["the flow's target"] = try deliveredValues(in: flowEnds.target) }
    return state
  }

  func expectState(_ before: [String: [String]], after cause: String) throws {
    for (name, rows) in try state().sorted(by: { $0.key < $1.key }) {
      try expect(
        rows == before[name], "\(cause) changed \(name) from \(before[name] ?? []) to \(rows)")
    }
  }

  func expectNoChange(by cause: String, _ body: () throws -> Void) throws {
    let before = try state()
    try body()
    try expectState(before, after: cause)
  }

  func check() throws {
    for script in used {
      let rows = try read(script.reads, of: script)
      try expect(!rows.contains("failed: \(script.reads[0])"), "\(script.name) cannot be read")
      let found = values(in: rows)
      let expected = model[script.name]?.sorted() ?? found
      try expect(found == expected, "\(script.name) has \(found), but acknowledged \(expected)")
      model[script.name] = found
      // A UUID has 36 characters, and an ObjectId has 24.
      let ids = words(in: rows).filter { [24, 36].contains($0.count) }
      try expect(Set(ids).count == ids.count, "\(script.name) generated an ID twice: \(ids)")
    }
    guard let (source, target) = flowEnds, try type("\\flow"),
      words(in: [reply.output]).contains(["received", "every", "change"])
    else { return }
    let (sent, delivered) = (model[source.name] ?? [], try deliveredValues(in: target))
    try expect(sent == delivered, "the flow is complete, but delivered \(delivered) of \(sent)")
  }
}

extension SeededRandom {
  mutating func choice<Element>(_ elements: [Element]) -> Element {
    elements[below(elements.count)]
  }
}
