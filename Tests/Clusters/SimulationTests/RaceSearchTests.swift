import Simulation
import Testing

@Suite struct RaceSearchTests {
  /// Runs actors that never block, and that take these numbers of steps.
  private func play(_ run: RaceRun, _ lengths: [Int]) -> RaceRun {
    var (run, left) = (run, lengths)
    while let next = run.choose(from: left.indices.filter { left[$0] > 0 }) { left[next] -= 1 }
    return run
  }

  private func explore(_ search: inout RaceSearch, _ lengths: [Int]) -> [RaceRun] {
    var runs: [RaceRun] = []
    while let run = search.nextRun().map({ play($0, lengths) }) {
      search.finish(run)
      runs.append(run)
    }
    return runs
  }

  /// The counts are multinomial coefficients.
  @Test(arguments: [([4, 4], 70), ([2, 2, 2], 90), ([1, 3, 2], 60), ([3], 1)])
  func `every order runs once, smallest first, and replays`(lengths: [Int], count: Int) throws {
    var search = RaceSearch()
    let runs = explore(&search, lengths)
    #expect(runs.count == count && Set(runs.map(\.steps)).count == count && search.isExhaustive)
    #expect(runs.map(\.forcedSwitchCount) == runs.map(\.forcedSwitchCount).sorted())
    for run in runs {
      let schedule = try #require(RaceSchedule(parsing: run.schedule.description))
      let replay = play(RaceRun(following: schedule), lengths)
      #expect(replay.steps == run.steps && !replay.hasDiverged)
    }
  }

  @Test func `a bound limits the forced switches`() {
    var search = RaceSearch(forcedSwitchCountMax: 1)
    let texts = explore(&search, [3, 2]).map(\.schedule.description)
    #expect(texts == ["A B", "B A", "A1 B A", "A2 B A", "B1 A B"])
    #expect(search.completedBound == 1 && !search.isExhaustive)
  }

  @Test func `an impossible schedule diverges, and an invalid one is refused`() {
    #expect(play(RaceRun(following: RaceSchedule(steps: [0, 0, 1])), [1, 1]).hasDiverged)
    for text in ["", "a", "A0", "A-1", "AB", "A99999999999999999999"] {
      #expect(RaceSchedule(parsing: text) == nil, "\(text)")
    }
  }
}
