import EngineAPI

extension Demonstration {
  static let isolationDemonstration = Demonstration(
    name: "isolation", summary: "ten ways in which transactions get in each other's way, by level",
    family: "sql"
  ) { settings in
    guard let family = settings.family else {
      return DemonstrationReport(
        "Transactions of a sql database that take turns, at each level of isolation.", figures: [],
        verdicts: [Verdict("databases to show it with", 0, expected: 1)],
        conclusion: "there is no database here: `loupe demo isolation` has one")
    }
    return IsolationExperiment(family: family, seed: settings.seed).report()
  }
}

/// Every interleaving at every level; whether its anomaly is there is for the checker of cycles to
/// say.
private struct IsolationExperiment {
  /// A level, and which anomalies PostgreSQL's prevents, in the order of ``Interleaving/all``.
  private struct Level {
    var name: String
    /// In the head of a column.
    var shortName: String
    var prevented: String
  }

  /// **Source:** Hermitage, for PostgreSQL. It treats READ UNCOMMITTED as READ COMMITTED.
  private static let levels = [
    Level(name: "READ UNCOMMITTED", shortName: "RU", prevented: "✓✓✓✓✓—————"),
    Level(name: "READ COMMITTED", shortName: "RC", prevented: "✓✓✓✓✓—————"),
    Level(name: "REPEATABLE READ", shortName: "RR", prevented: "✓✓✓✓✓✓✓✓——"),
    Level(name: "SERIALIZABLE", shortName: "S", prevented: "✓✓✓✓✓✓✓✓✓✓"),
  ]

  let family: Family
  let seed: UInt64

  /// - Returns: a mark, or what went wrong.
  private func mark(_ interleaving: Interleaving, _ level: String) -> Result<Character, EngineError>
  {
    do throws(EngineError) {
      var run = try InterleavingRun(family, level: level, seed: seed)
      return .success(try run.play(interleaving) == nil ? "✓" : "—")
    } catch { return .failure(error) }
  }

  func report() -> DemonstrationReport {
    var failure: String?
    let marks = Self.levels.map { level in
      String(
        Interleaving.all.map { interleaving -> Character in
          switch mark(interleaving, level.name) {
          case .success(let mark): return mark
          case .failure(let error):
            failure = failure ?? "\(interleaving.name), \(level.name): \(error.message)"
            return "?"
          }
        })
    }
    let skewCount = marks.count { Array($0)[8] != "✓" }
    return DemonstrationReport(
      "Transactions take turns so that one of them could see or do what it should not. ✓ where the "
        + "level prevents it.",
      figures: [table(marks)] + (failure.map { [.text("gone wrong: \($0)")] } ?? []),
      verdicts: zip(Self.levels, marks).map { level, marks in
        Verdict(
          "\(level.name) (\(level.shortName))", marks, rule: level.prevented,
          isAsExpected: marks == level.prevented)
      },
      conclusion: "two doctors who each see the other on call can both go home at \(skewCount) of "
        + "the \(marks.count) levels")
  }

  private func table(_ marks: [String]) -> Figure {
    let rows = Interleaving.all.enumerated().map { place, interleaving in
      FigureTable.Row(
        [interleaving.name, interleaving.summary] + marks.map { String(Array($0)[place]) })
    }
    return .table(
      FigureTable(
        [.init(""), .init("what could happen")] + Self.levels.map { .init($0.shortName) },
        rows: rows))
  }
}
