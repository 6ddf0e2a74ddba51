import EngineAPI
import EngineHost
import Rendering
import Simulation
import Testing
import Topologies
import Workbench

@testable import Shell

/// A load at a terminal, with a virtual stopwatch.
struct LiveLoadTests {
  private let stopwatch = VirtualClock()
  private let screen: Screen

  init() {
    let workbench = Workbench(
      families: FamilyScript.all.map(\.family), disks: .memory,
      clock: WorkbenchClock(stopwatch), interrupt: InterruptFlag())
    let console = Console(
      workbench: workbench, presentation: Presentation(), output: TextBuffer(),
      errors: TextBuffer(), files: SessionFiles())
    (console.printer.presentation.hasPrompt, console.player.stopwatch) = (true, stopwatch)
    screen = Screen(console, rows: 35, columns: 120)
  }

  /// Types the lines and then waits for a second.
  /// - Returns: the load's time in milliseconds.
  private func type(_ lines: String...) -> Int {
    for line in lines {
      #expect(screen.console.runText(line) == .ok, "\(line)")
      screen.followLoads()
    }
    screen.tick()
    for _ in 0..<10 {
      stopwatch.advance(byMilliseconds: 100)
      while screen.millisecondsToTick == 0 { screen.tick() }
      screen.refresh()
    }
    return (screen.console.workbench.loads.time ?? 0) / Ticks.millisecond
  }

  @Test func `the time controls drive a load on one node`() {
    #expect(type("kv", #"\load 10/s INCR n"#) == 1000)
    #expect(screen.console.workbench.clock.nowMilliseconds == stopwatch.nowMilliseconds)
    #expect(type(#"\play off"#) == 1000)
    #expect(type(#"\speed 2"#, #"\play"#) == 3000)
    #expect(type(#"\back"#) == 1000)
    #expect(type(#"\undo"#) == 0)
    #expect(!screen.isPlayingLoad)
  }

  @Test func `the load is shown with a history, above a storage pane`() {
    _ = type("kv", #"\panes"#, #"\load 10/s SET :n v"#)
    _ = screen.draw(nil)
    #expect(screen.slots.prefix(2).map(\.name) == ["load", "kv.memory"])
    #expect(screen.frame.layout.boxes.prefix(2).allSatisfy { $0 != nil })
    #expect(screen.playing.history.rows.count == 1 && screen.slots[1].pane.sparklines.isEmpty)
  }

  @Test func `no border moves while time plays`() {
    _ = type(
      "kv", #"\panes"#, #"\compare "replicas async" vs raft"#, #"\load 10/s"#, #"\partition n1"#)
    _ = screen.draw(nil)
    let (boxes, verdict) = (screen.frame.layout.occupants.boxes, screen.frame.verdict?.panel)
    for _ in 0..<4 {
      _ = type()
      _ = screen.draw(nil)
      #expect(screen.frame.layout.occupants.boxes == boxes)
    }
    #expect(screen.frame.verdict?.panel != verdict && !boxes.contains(nil))
  }

  @Test func `a cluster's clock moves as far as its load`() throws {
    #expect(type("kv", #"\topology sentinel"#, "SET a 1 PX 9000", #"\load 5/s"#) == 1000)
    let session = try screen.console.workbench.currentSession()
    let statement = Array("PTTL a".utf8)
    guard
      case .reply(.integer(let left)) = try screen.console.workbench.execute(
        statement.span, in: session)
    else {
      throw EngineError.abandoned
    }
    #expect((7900...8000).contains(left))
  }

  @Test func `played time is one step on each side of a comparison`() throws {
    _ = type("kv", #"\compare default vs raft"#, #"\load 5/s"#)
    for side in try #require(screen.console.comparison).sides {
      let step = side.workbench.timeline.pastSteps(countMax: 1).steps.first
      #expect(step?.duration == 1000 * Ticks.millisecond)
      #expect(step?.number == side.workbench.steps.last)
    }
  }

  @Test func `every load runs while a statement waits on one side`() throws {
    _ = type(
      "doc", #"\compare w:1 vs w:majority"#, #"\load 2/s"#, #"\slow n1 200ms"#,
      "db.t.insertOne({_id: 1})")
    let times = try #require(screen.console.comparison).sides.map { $0.workbench.loads.time ?? 0 }
    #expect(times[0] > 0 && abs(times[0] - times[1]) < 3 * Ticks.millisecond)
  }

  @Test func `a comparison counts only its own load, and leaves a node that a side lacks`() throws {
    _ = type("kv", #"\topology kv raft nodes=5"#, "kv@n5", #"\load 20/s"#)
    _ = type(#"\compare default vs raft"#, #"\load 5/s"#)
    for side in try #require(screen.console.comparison).sides {
      #expect(side.workbench.loads.viewModel()?.sent == 5)
    }
  }

  /// - Parameter cost: the real nanoseconds that one millisecond of the load takes.
  @Test(arguments: [100_000, 800_000, 2_000_000])
  func `slices stay short, and time slows only if it must`(cost: Int) {
    var (pacer, now, total) = (LoadPacer(at: 0), UInt64(0), 0)
    while now < 5_000_000_000 {
      now = max(now, pacer.dueNanoseconds)
      let slice = pacer.nextSlice(at: now, speed: 1)
      #expect(slice * cost <= 3_000_000)
      (now, total) = (now + UInt64(slice * cost), total + slice)
      pacer.finishSlice(of: slice, at: now)
    }
    let speed = min(1, 1e6 / Double(cost))
    #expect(abs(Double(total) - 5000 * speed) < 50)
    #expect(abs((pacer.reducedSpeed ?? 1) - speed) < 0.01)
  }
}
