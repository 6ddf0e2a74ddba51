import EngineAPI
import TestKit
import Testing

@testable import EngineHost
@testable import Shell
@testable import Workbench

/// Compares undo, rewind, fork and crash with a model: the output that the same statements gave
/// earlier.
@Suite struct JournalTests {
  enum Operation: CustomStringConvertible {
    case statement(String)
    case rewind(Int)
    case fork
    case crash
    case clock(Int)

    var description: String {
      switch self {
      case .statement(let text): text
      case .rewind(let count): "\\rewind \(count)"
      case .fork: "\\fork"
      case .crash: "\\crash"
      case .clock(let duration): "\\clock +\(duration)ms"
      }
    }
  }

  static func operations(_ random: inout SeededRandom) -> [Operation] {
    (0..<40).map { _ in
      let key = ["a", "b", "c"][random.below(3)]
      switch random.below(13) {
      case 0: return .rewind(1 + random.below(6))
      case 1: return .fork
      case 2: return .clock(random.below(300))
      case 3: return .statement("toy/B use \(key)")
      case 4: return .statement("draw")
      case 5: return .statement("expire \(key) \(100 + random.below(400))")
      case 6: return .statement("del \(key)")
      case 7: return .statement("get \(key)")
      case 8: return .statement("incr \(key)")
      case 9: return .statement("sync")
      case 10: return .crash
      default: return .statement("set \(key) \(random.below(100))")
      }
    }
  }

  /// Returns all observable state.
  static func look(_ stage: Stage) -> String {
    ["keys", "get a", "get b", "get c", "get drawn", "toy/B where"].map(stage.answer).joined()
  }

  /// Returns the keys through a view, which adds nothing to the journal.
  static func keys(_ stage: Stage) -> String {
    (try? stage.workbench.host(0).engine.snapshot(of: "toy.keys", arguments: [])).map {
      "\($0)"
    } ?? ""
  }

  @Test func `a copied console stands where the other does, and is not felt there`() throws {
    let stage = Stage()
    _ = stage.answer("\\set key a\nset a 1\nset b 2\ndel b")
    let output = TextBuffer()
    let copy = try stage.console.copied(output: output, errors: output)
    _ = copy.runText("\\undo\nget b\nset :key 3\nget a\n\\clock +60s")
    #expect(output.text.hasPrefix("undone: del b\n2\nOK\n3\n2024-01-01T00:01:00"))
    #expect(stage.answer("get a\nkeys\n\\clock") == "1\na\n2024-01-01T00:00:00.000Z (virtual)\n")
  }

  @Test func `going back shows again what was there`() {
    forAll(seeds: 10, generate: Self.operations) { operations in
      let stage = Stage(seed: 7)
      // The observable state after each step, which undo must restore.
      var seen: [String] = []
      func mark() {
        let probe = (try? stage.workbench.host(0))?.journal.end
        seen.append(Self.look(stage))
        // Remove the probing statements from the journal, so that they do not count as steps.
        if let probe { try? stage.workbench.host(0).rewind(to: probe) }
      }
      mark()
      for operation in operations {
        switch operation {
        case .statement(let text):
          _ = stage.answer(text)
          mark()
        case .clock(let duration):
          _ = stage.answer("\\clock +\(duration)ms")
          // Undo does not rewind the clock, so earlier states may no longer be reproducible.
          seen = []
          mark()
        case .fork:
          let before = Self.lookWithoutTrace(stage)
          _ = stage.answer("\\fork try")
          let copied = Self.lookWithoutTrace(stage)
          _ = stage.answer("set a forked")
          _ = stage.answer("\\fork main")
          _ = stage.answer("\\fork drop try")
          guard before == copied else { return "the copy shows \(copied), the origin \(before)" }
          let after = Self.lookWithoutTrace(stage)
          guard before == after else { return "after the fork \(after), before \(before)" }
        case .crash:
          _ = stage.answer("sync")
          mark()
          let before = Self.keys(stage)
          _ = stage.answer("\\crash")
          mark()
          guard Self.keys(stage) == before else { return "a crash lost what was synced" }
        case .rewind(let count):
          guard count < seen.count else { continue }
          let said = stage.answer("\\rewind \(count)")
          seen.removeLast(count)
          let now = Self.lookWithoutTrace(stage)
          guard now == seen[seen.count - 1] else {
            return "\(said) shows \(now), but there was \(seen[seen.count - 1])"
          }
        }
      }
      return nil
    }
  }

  static func lookWithoutTrace(_ stage: Stage) -> String {
    guard let host = try? stage.workbench.host(0) else { return "" }
    let position = host.journal.end
    let text = look(stage)
    try? host.rewind(to: position)
    return text
  }

  @Test func `images are taken, thinned and dropped, and going back still is exact`() {
    let stage = Stage()
    let count = 3 * UndoHistory.eventCountPerImage
    var script = ""
    for index in 0..<count {
      script += index % 100 == 0 ? "draw\n" : "set k\(index % 500) v\(index)\n"
    }
    _ = stage.answer("toy/B use place")
    _ = stage.answer(script)
    let host = try? stage.workbench.host(0)
    check(host?.journal.segments.count == 4, "an image every so many events")
    let before = stage.answer("get drawn")
    _ = stage.answer("draw")
    _ = stage.answer("\\undo")
    check(stage.answer("get drawn") == before, "undo over generators that began anew")
    _ = stage.answer("\\rewind \(count)")
    check(stage.answer("get k3") == "\n", "far back, over an older image")
    check(stage.answer("toy/B where") == "place\n", "a session from the preamble")
  }

  @Test func `the name of a closed session is forgotten with its events`() throws {
    let stage = Stage()
    let host = try stage.workbench.host(0)
    for value in 1...2 {
      _ = stage.answer("toy/B set k \(value)")
      host.close(try host.hostedSession(named: "B"))
    }
    _ = stage.answer("set k 3")
    _ = stage.answer("\\undo")
    check(stage.answer("get k") == "2\n", "both sessions of one name are replayed")
    host.close(try host.hostedSession(named: "C"))
    host.journal.giveUp("test")
    host.close(try host.hostedSession(named: "D"))
    check(!host.journal.sessionNames.values.contains { $0 == "C" || $0 == "D" }, "no name is left")
  }

  @Test func `names of closed sessions count toward the size of the history`() {
    var history = UndoHistory()
    let (count, clock) = (UndoHistory.sizeBytesMax / 64 / 8, StatementClock())
    for image in 0..<10 {
      history.begin(
        image: DiskImage(), seed: 0, enginePreamble: [], sessions: [], clock: clock, cause: nil)
      for name in (0..<count).lazy.map({ "\(image).\($0)" }) {
        _ = history.number(ofSession: name)
        history.release(session: name)
      }
    }
    checkEqual(history.sessionNames.count, 8 * count, "names")
  }

  @Test func `going back is exact where images have been given up`() throws {
    let stage = Stage()
    let host = try stage.workbench.host(0)
    var drawn: [String] = []
    for _ in 0..<(2 * UndoHistory.imageCountMax) {
      _ = stage.answer("draw")
      drawn.append(stage.answer("get drawn"))
      host.takeImage()
    }
    check(host.journal.imageCount < host.journal.segments.count, "some images are gone")
    for expected in drawn.reversed() {
      check(stage.answer("get drawn") == expected, "each draw is made again with its generator")
      _ = stage.answer("\\undo")
    }
  }

  @Test func `an open transaction puts images off`() {
    let stage = Stage()
    _ = stage.answer("begin")
    _ = stage.answer(String(repeating: "incr a\n", count: UndoHistory.eventCountPerImage + 10))
    let host = try? stage.workbench.host(0)
    check(host?.journal.segments.count == 1, "no image within a transaction")
    _ = stage.answer("commit")
    check(host?.journal.segments.count == 2, "and one after it")
  }

  @Test func `a journal stays within its bounds`() {
    var journal = UndoHistory()
    var step: UInt64 = 0
    let clock = StatementClock()
    let statement = [UInt8](repeating: 0x61, count: 4000)
    for image in 0..<200 {
      journal.begin(
        image: DiskImage(), seed: UInt64(image), enginePreamble: [], sessions: [], clock: clock,
        cause: image % 7 == 0 ? UndoHistory.Cause(description: "\\reset", step: step) : nil)
      for _ in 0..<100 {
        step += 1
        let origin = UndoHistory.Origin(session: 0, step: step, clock: clock)
        journal.record(statement: statement.span, by: origin)
      }
    }
    let size = journal.segments.reduce(0) { $0 + $1.bytes.count }
    check(journal.imageCount <= UndoHistory.imageCountMax, "bounded images")
    check(size <= UndoHistory.sizeBytesMax + (1 << 20), "bounded bytes: \(size)")
    check(journal.undoPath(stepCount: 100, skipsIdle: false) != nil, "reaches back")
    let position = UndoHistory.Position(segment: 0, event: 0)
    check(journal.event(at: position)?.payload == .text(statement), "events can be read")
  }

  func check(_ condition: Bool, _ rule: Comment, sourceLocation: SourceLocation = #_sourceLocation)
  {
    #expect(condition, rule, sourceLocation: sourceLocation)
  }
}
