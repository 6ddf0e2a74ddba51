import EngineAPI
import TestKit
import Testing

@testable import EngineHost
@testable import Shell
@testable import Workbench

/// Compares `\back` and `\forward` with a model: the views recorded after each step.
@Suite struct TimelineTests {
  enum Operation: CustomStringConvertible {
    case line(String)
    case back(Int)
    case forward(Int)
    case play(tickCount: Int)

    var description: String {
      switch self {
      case .line(let text): text
      case .back(let count): "\\back \(count)"
      case .forward(let count): "\\forward \(count)"
      case .play(let count): "\\play for \(count) ticks"
      }
    }
  }

  private static let statements = [
    "set a #", "set b #", "draw", "incr c", "expire a 1#", "other set a #", "toy/B set b #",
    "\\crash", "\\clock +#ms", "get a", "other get a",
  ]
  private static let faults = [
    "\\stop n1", "\\start n1", "\\stop n2", "\\start n2", "\\partition n3", "\\heal", "\\lose 20%",
    "\\advance #0ms", "\\step 3", "\\pause n3", "\\start n3",
  ]

  private static func operations(_ random: inout SeededRandom, hasCluster: Bool) -> [Operation] {
    let lines = hasCluster ? statements + faults : statements
    return (0..<50).map { _ in
      switch random.below(8) {
      case 0: return .back(1 + random.below(5))
      case 1, 2: return .forward(1 + random.below(3))
      case 3 where hasCluster: return .play(tickCount: 1 + random.below(20))
      default:
        let parts = lines[random.below(lines.count)]
          .split(separator: "#", omittingEmptySubsequences: false)
        return .line(parts.joined(separator: "\(1 + random.below(99))"))
      }
    }
  }

  /// Returns every view of both engines, and the clock.
  private static func look(_ stage: Stage, hasCluster: Bool) -> String {
    let cluster = ["raft", "nodes", "replication", "messages", "keys @n2", "keys @n3"]
    let views = ["keys", "other.keys"] + (hasCluster ? cluster : [])
    return views.map { stage.answer("\\view \($0) --json") }.joined() + stage.answer("\\clock")
  }

  private static func check(_ operations: [Operation], topology: String?) -> String? {
    let stage = Stage(seed: 7)
    stage.console.player.isDriven = true
    if let topology { _ = stage.answer("\\topology toy \(topology)") }
    func look() -> String { Self.look(stage, hasCluster: topology != nil) }
    var (seen, position) = ([look()], 0)
    for operation in operations {
      switch operation {
      case .back(let count): position = max(0, position - count)
      case .forward(let count): position = min(seen.count - 1, position + count)
      case .line, .play: break
      }
      if case .play(let tickCount) = operation {
        _ = stage.answer("\\play")
        for _ in 0..<tickCount { stage.console.tick() }
        _ = stage.answer("\\play off")
      } else {
        _ = stage.answer(operation.description)
      }
      let timeline = stage.console.timeline
      switch operation {
      case .back, .forward:
        let found = look()
        guard found == seen[position] else {
          return "after \(operation): \(found)\nbut there was: \(seen[position])"
        }
      case .line, .play:
        // A statement that changes nothing keeps the redo history. Moving forward must discard that
        // statement again.
        if position < seen.count - 1, timeline.position < timeline.entries.count {
          _ = stage.answer("\\forward")
          position += 1
          guard look() == seen[position] else { return "\(operation) changed the future" }
          continue
        }
        seen = seen[...position] + [look()]
        position += 1
      }
      guard timeline.position == position, timeline.entries.count == seen.count - 1 else {
        return "after \(operation): \(timeline), expected \(position) of \(seen.count - 1)"
      }
    }
    return nil
  }

  @Test func `back and forward restore every view exactly`() {
    forAll(seeds: 10, generate: { Self.operations(&$0, hasCluster: false) }) {
      Self.check($0, topology: nil)
    }
  }

  @Test(arguments: ["raft", "replicas async"])
  func `back and forward restore a cluster with faults exactly`(topology: String) {
    forAll(seeds: 1, generate: { Self.operations(&$0, hasCluster: true) }) {
      Self.check($0, topology: topology)
    }
  }

  @Test func `a long run of single steps back loses no future`() {
    let stage = Stage()
    for _ in 0..<300 { _ = stage.answer("incr a") }
    #expect(stage.console.timeline.earlierCount == 100)
    for _ in 0..<150 { _ = stage.answer("\\back") }
    let timeline = stage.console.timeline
    #expect((timeline.earlierCount, timeline.position, timeline.laterCount) == (50, 100, 50))
    _ = stage.answer("\\forward 149")
    #expect(stage.reply("get a") == "299")
  }

  @Test func `played time is one step, and is recorded as one advance`() {
    let stage = Stage()
    stage.console.player.isDriven = true
    _ = stage.answer("\\record out.toy\n\\topology toy raft\n\\stop n1\n\\speed 0.2\n\\play")
    #expect(stage.console.millisecondsToTick == 50)
    for _ in 0..<60 { stage.console.tick() }
    #expect(stage.console.takeIdleLines().contains { $0.hasSuffix("becomes leader in term 2") })
    _ = stage.answer("\\play off\n\\record off")
    #expect(stage.console.millisecondsToTick == nil)
    #expect(
      stage.console.timeline.entries == [
        .init(kind: .fault, text: "\\stop n1", label: "n1"),
        .init(kind: .clock, text: "\\advance 600ms"),
      ])
    let script = stage.files.written["out.toy"]?.text ?? ""
    #expect(script.hasSuffix("\\stop n1\n\\advance 600ms\n"))
    let replay = Stage()
    _ = replay.answer(script)
    #expect(replay.answer("\\view raft") == stage.answer("\\view raft"))
    #expect(stage.reply("\\undo") == "undone: \\advance 600ms")
    #expect(stage.console.clusterTimeMilliseconds == 100)
  }

  @Test func `at the default speed, a message stays in flight for several ticks`() {
    let stage = Stage()
    stage.console.player.isDriven = true
    _ = stage.answer("\\topology toy raft\n\\stop n1\n\\play")
    var tickCount = 0
    for _ in 0..<200 {
      stage.console.tick()
      if stage.answer("\\view raft").contains("RequestVote granted") { tickCount += 1 }
    }
    #expect(tickCount >= 4)
    #expect(stage.answer("\\view raft").contains("★ leader"))
  }

  @Test func `the time controls move through a playback and leave the data alone`() {
    let stage = Stage()
    stage.console.player.isDriven = true
    _ = stage.answer("set a 1\n\\record out.toy")
    let frames = ["one", "two", "three"].map { Playback.Frame($0, .text($0)) }
    stage.console.load(Playback("split", frames: frames))
    #expect(stage.reply("\\step") == "frame 2 of 3: two")
    #expect(stage.reply("\\forward 9") == "frame 3 of 3: three")
    #expect(stage.reply("\\back 9") == "frame 1 of 3: one")
    _ = stage.answer("\\speed faster\n\\play")
    #expect(stage.console.millisecondsToTick == 500)
    for _ in 0..<2 { stage.console.tick() }
    #expect(stage.console.timeline.position == 3 && !stage.console.player.isPlaying)
    stage.console.unloadPlayback()
    #expect(stage.reply("get a") == "1")
    #expect(stage.files.written["out.toy"]?.text == "toy get a\n")
  }
}
