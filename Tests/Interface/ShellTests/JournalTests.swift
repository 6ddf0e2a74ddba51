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
  static func observableState(_ harness: ShellHarness) -> String {
    ["keys", "get a", "get b", "get c", "get drawn", "toy/B where"].map(harness.run).joined()
  }

  /// Returns the keys through a view, which adds nothing to the journal.
  static func keys(_ harness: ShellHarness) -> String {
    (try? harness.workbench.engines.host(0).engine.viewModel(of: "toy.keys", arguments: [])).map {
      "\($0)"
    } ?? ""
  }

  @Test func `a copied console starts from the same state and is isolated from the original`()
    throws
  {
    let harness = ShellHarness()
    _ = harness.run("\\set key a\nset a 1\nset b 2\ndel b")
    let output = TextBuffer()
    let copy = try harness.console.copied(output: output, errors: output)
    _ = copy.runText("\\undo\nget b\nset :key 3\nget a\n\\clock +60s")
    #expect(output.text.hasPrefix("undone: del b\n2\nOK\n3\n2024-01-01T00:01:00"))
    #expect(harness.run("get a\nkeys\n\\clock") == "1\na\n2024-01-01T00:00:00.000Z (virtual)\n")
  }

  @Test func `undo restores earlier states`() {
    forAll(seeds: 10, generate: Self.operations) { operations in
      let harness = ShellHarness(seed: 7)
      // The observable state after each step, which undo must restore.
      var seen: [String] = []
      func mark() {
        let probe = (try? harness.workbench.engines.host(0))?.journal.end
        seen.append(Self.observableState(harness))
        // Remove the probing statements from the journal, so that they do not count as steps.
        if let probe { try? harness.workbench.engines.host(0).rewind(to: probe) }
      }
      mark()
      for operation in operations {
        switch operation {
        case .statement(let text):
          _ = harness.run(text)
          mark()
        case .clock(let duration):
          _ = harness.run("\\clock +\(duration)ms")
          // Undo does not rewind the clock, so earlier states may no longer be reproducible.
          seen = []
          mark()
        case .fork:
          let before = Self.observeWithoutJournaling(harness)
          _ = harness.run("\\fork try")
          let copied = Self.observeWithoutJournaling(harness)
          _ = harness.run("set a forked")
          _ = harness.run("\\fork main")
          _ = harness.run("\\fork drop try")
          guard before == copied else { return "the copy shows \(copied), the origin \(before)" }
          let after = Self.observeWithoutJournaling(harness)
          guard before == after else { return "after the fork \(after), before \(before)" }
        case .crash:
          _ = harness.run("sync")
          mark()
          let before = Self.keys(harness)
          _ = harness.run("\\crash")
          mark()
          guard Self.keys(harness) == before else { return "a crash lost what was synced" }
        case .rewind(let count):
          guard count < seen.count else { continue }
          let said = harness.run("\\rewind \(count)")
          seen.removeLast(count)
          let now = Self.observeWithoutJournaling(harness)
          guard now == seen[seen.count - 1] else {
            return "\(said) shows \(now), but there was \(seen[seen.count - 1])"
          }
        }
      }
      return nil
    }
  }

  static func observeWithoutJournaling(_ harness: ShellHarness) -> String {
    guard let host = try? harness.workbench.engines.host(0) else { return "" }
    let position = host.journal.end
    let text = observableState(harness)
    try? host.rewind(to: position)
    return text
  }

  @Test func `undo stays exact as images are taken, thinned and dropped`() {
    let harness = ShellHarness()
    let count = 3 * UndoHistory.eventCountPerImage
    var script = ""
    for index in 0..<count {
      script += index % 100 == 0 ? "draw\n" : "set k\(index % 500) v\(index)\n"
    }
    _ = harness.run("toy/B use place")
    _ = harness.run(script)
    let host = try? harness.workbench.engines.host(0)
    check(host?.journal.segments.count == 4, "an image every so many events")
    let before = harness.run("get drawn")
    _ = harness.run("draw")
    _ = harness.run("\\undo")
    check(harness.run("get drawn") == before, "undo over generators that began anew")
    _ = harness.run("\\rewind \(count)")
    check(harness.run("get k3") == "\n", "far back, over an older image")
    check(harness.run("toy/B where") == "place\n", "a session from the preamble")
  }

  @Test func `a closed session's name is discarded with its events`() throws {
    let harness = ShellHarness()
    let host = try harness.workbench.engines.host(0)
    for value in 1...2 {
      _ = harness.run("toy/B set k \(value)")
      host.close(try host.hostedSession(named: "B"))
    }
    _ = harness.run("set k 3")
    _ = harness.run("\\undo")
    check(harness.run("get k") == "2\n", "both sessions of one name are replayed")
    host.close(try host.hostedSession(named: "C"))
    host.journal.discard("test")
    host.close(try host.hostedSession(named: "D"))
    check(
      !host.journal.clients.values.map(\.name).contains { $0 == "C" || $0 == "D" },
      "no name is left")
  }

  @Test func `names of closed sessions count toward the size of the history`() {
    var history = UndoHistory()
    let count = UndoHistory.sizeBytesMax / 64 / 8
    for image in 0..<10 {
      history.begin(.init(image: DiskImage(), seed: 0, nowMilliseconds: 0))
      for name in (0..<count).lazy.map({ "\(image).\($0)" }) {
        _ = history.number(of: ClientIdentity(name))
        history.release(session: name)
      }
    }
    checkEqual(history.clients.count, 8 * count, "names")
  }

  @Test func `undo is exact where images have been discarded`() throws {
    let harness = ShellHarness()
    let host = try harness.workbench.engines.host(0)
    var drawn: [String] = []
    for _ in 0..<(2 * UndoHistory.imageCountMax) {
      _ = harness.run("draw")
      drawn.append(harness.run("get drawn"))
      host.takeImage()
    }
    check(host.journal.imageCount < host.journal.segments.count, "some images are gone")
    for expected in drawn.reversed() {
      check(harness.run("get drawn") == expected, "each draw is made again with its generator")
      _ = harness.run("\\undo")
    }
  }

  @Test func `an open transaction postpones images`() {
    let harness = ShellHarness()
    _ = harness.run("begin")
    _ = harness.run(String(repeating: "incr a\n", count: UndoHistory.eventCountPerImage + 10))
    let host = try? harness.workbench.engines.host(0)
    check(host?.journal.segments.count == 1, "no image within a transaction")
    _ = harness.run("commit")
    check(host?.journal.segments.count == 2, "and one after it")
  }

  @Test func `a journal stays within its bounds`() {
    var journal = UndoHistory()
    var step: UInt64 = 0
    let clock = StatementClock()
    let statement = [UInt8](repeating: 0x61, count: 4000)
    for image in 0..<200 {
      journal.begin(
        .init(
          image: DiskImage(), seed: UInt64(image), nowMilliseconds: 0,
          cause: image % 7 == 0 ? UndoHistory.Cause(description: "\\reset", step: step) : nil))
      for _ in 0..<100 {
        step += 1
        let origin = UndoHistory.Origin(session: 0, step: step, clock: clock)
        journal.record(statement: statement.span, by: origin)
      }
    }
    let size = journal.segments.reduce(0) { $0 + $1.bytes.count }
    check(journal.imageCount <= UndoHistory.imageCountMax, "bounded images")
    check(size <= UndoHistory.sizeBytesMax + (1 << 20), "bounded bytes: \(size)")
    check(journal.undoPosition(stepCount: 100, skipsIdle: false) != nil, "reaches back")
    let position = UndoHistory.Position(segment: 0, event: 0)
    check(journal.event(at: position)?.payload == .text(statement), "events can be read")
  }

  func check(_ condition: Bool, _ rule: Comment, sourceLocation: SourceLocation = #_sourceLocation)
  {
    #expect(condition, rule, sourceLocation: sourceLocation)
  }
}
