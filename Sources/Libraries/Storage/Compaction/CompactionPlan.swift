/// The metadata of an SSTable.
public struct TableSummary: Equatable, Sendable {
  public var number: UInt64
  public var level: Int
  public var sizeBytes: Int
  public var properties: TableProperties

  public init(number: UInt64, level: Int, sizeBytes: Int, properties: TableProperties) {
    self.number = number
    self.level = level
    self.sizeBytes = sizeBytes
    self.properties = properties
  }
}

/// A planned compaction: its input tables and its output level.
public struct CompactionPlan: Equatable, Sendable {
  /// The condition that triggered the compaction.
  public enum Reason: Equatable, Sendable {
    case level0Count(Int)
    case levelSize(level: Int, sizeBytes: Int, sizeBytesMax: Int)
    case likeSize(Int)
    case closedWindow(start: Int64)
    case demanded
  }

  public var inputs: [TableSummary]
  public var outputLevel: Int
  /// The size at which an output table is closed and a new one is started.
  public var tableSizeBytesMax: Int
  /// Whether this is a trivial move, in which the tables change level without being rewritten.
  public var isMove: Bool
  public var reason: Reason

  /// The lowest-numbered level among the inputs.
  public var inputLevel: Int { inputs.map(\.level).min() ?? 0 }
}

/// Picks the next compaction, as a pure function of the current tables.
public enum CompactionPicker {
  /// Picks a compaction according to the strategy.
  /// - Parameter levels: the tables by level: level 0 newest first, and the other levels in key
  ///   order.
  /// - Returns: nil if no compaction is needed.
  public static func pick(
    _ levels: [[TableSummary]], _ strategy: CompactionStrategy, _ rule: MergeRule
  ) -> CompactionPlan? {
    switch strategy {
    case .leveled(let options): leveled(levels, options)
    case .sizeTiered(let options): sizeTiered(levels.first ?? [], options, rule)
    case .timeWindow(let options): timeWindow(levels.first ?? [], options, rule)
    case .none: nil
    }
  }

  /// Plans a full compaction into the bottommost level: at least level 1 for
  /// ``CompactionStrategy/leveled(_:)``, and level 0 otherwise.
  public static func full(
    _ levels: [[TableSummary]], _ strategy: CompactionStrategy
  ) -> CompactionPlan? {
    let inputs = levels.flatMap { $0 }
    guard !inputs.isEmpty else { return nil }
    guard case .leveled(let options) = strategy else {
      return CompactionPlan(
        inputs: inputs, outputLevel: 0, tableSizeBytesMax: .max, isMove: false, reason: .demanded)
    }
    let lowest = levels.lastIndex { !$0.isEmpty } ?? 0
    return CompactionPlan(
      inputs: inputs, outputLevel: max(1, lowest), tableSizeBytesMax: options.tableSizeBytesMax,
      isMove: false, reason: .demanded)
  }
}
