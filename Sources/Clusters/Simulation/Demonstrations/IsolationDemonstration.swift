import EngineAPI

extension Demonstration {
  static let isolationDemonstration = Demonstration(
    name: "isolation", summary: "isolation levels: which of ten anomalies each level prevents",
    family: "sql", source: .engine
  ) { settings in
    guard let family = settings.family else {
      return DemonstrationReport(
        "Interleaved transactions run at each isolation level.", figures: [],
        verdicts: [Verdict("available sql engines", 0, expected: 1)],
        conclusion: "this demo needs the sql engine; run `loupe demo isolation`")
    }
    return IsolationExperiment(family: family, seed: settings.seed).report()
  }
}

/// Runs every interleaving at every level. The cycle checker decides whether its anomaly occurred.
private struct IsolationExperiment {
  /// An isolation level and the anomalies that it prevents in PostgreSQL, in the order of
  /// ``Interleaving/all``.
  private struct Level {
    var name: String
    /// The abbreviation for column headings.
    var shortName: String
    var prevented: String
  }

  /// The expected results, from Hermitage's tests of PostgreSQL, which treats READ UNCOMMITTED as
  /// READ COMMITTED.
  private static let levels = [
    Level(name: "READ UNCOMMITTED", shortName: "RU", prevented: "✓✓✓✓✓—————"),
    Level(name: "READ COMMITTED", shortName: "RC", prevented: "✓✓✓✓✓—————"),
    Level(name: "REPEATABLE READ", shortName: "RR", prevented: "✓✓✓✓✓✓✓✓——"),
    Level(name: "SERIALIZABLE", shortName: "S", prevented: "✓✓✓✓✓✓✓✓✓✓"),
  ]

  let family: Family
  let seed: UInt64

  /// - Returns: "✓" if the level prevented the anomaly and "—" if not, or the error that ended the
  ///   run.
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
      "Each row interleaves transactions to provoke one anomaly. ✓ means that the level prevents "
        + "it. The expected results are PostgreSQL's.",
      figures: [table(marks)] + (failure.map { [.text("error: \($0)")] } ?? []),
      verdicts: zip(Self.levels, marks).map { level, marks in
        Verdict(
          "\(level.name) (\(level.shortName))", marks, rule: level.prevented,
          isAsExpected: marks == level.prevented)
      },
      conclusion: "write skew is possible at \(skewCount) of the \(marks.count) isolation levels")
  }

  private func table(_ marks: [String]) -> Figure {
    let rows = Interleaving.all.enumerated().map { index, interleaving in
      let cells = marks.map { String(Array($0)[index]) }.map {
        FigureText($0, $0 == "✓" ? .good : .bad)
      }
      return FigureTable.Row(styled: ["\(interleaving.name)", "\(interleaving.summary)"] + cells)
    }
    return .table(
      FigureTable(
        [.init(""), .init("anomaly")] + Self.levels.map { .init($0.shortName) },
        rows: rows))
  }
}
