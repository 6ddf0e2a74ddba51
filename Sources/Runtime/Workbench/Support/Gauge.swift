import EngineAPI

/// A quantity whose history the panes draw under a load. It is read from the views' JSON.
package struct Gauge: Sendable {
  /// Returns a view's JSON for its short name and arguments.
  package typealias Views = ([String]) -> JSON?

  /// What a value measures.
  package enum Unit: Sendable {
    case count, bytes, seconds, entries
  }

  package let label: String
  package let unit: Unit
  /// The short names of the views whose panes draw it.
  package let panes: [String]
  /// Returns nil if the quantity does not exist now.
  let read: @Sendable (Views) -> Int?

  package init(
    _ label: String, _ unit: Unit = .count, panes: [String],
    read: @escaping @Sendable (Views) -> Int?
  ) {
    (self.label, self.unit, self.panes, self.read) = (label, unit, panes, read)
  }

  /// The sum of the numbers at a path in the first pane's view.
  package init(_ label: String, _ unit: Unit = .count, panes: [String], sumOf path: String) {
    self.init(label, unit, panes: panes) { $0([panes[0]])?.integers(at: path).reduce(0, +) }
  }

  /// The largest of the replicas' lags.
  package static func replicationLag(_ unit: Unit, _ lags: @escaping @Sendable (JSON) -> [Int?])
    -> Gauge
  {
    Gauge("replica lag", unit, panes: ["replication"]) { views in
      views(["replication"]).flatMap { lags($0).compactMap { $0 }.max() }
    }
  }

  /// The lag in the topologies that all families share. The others list their nodes in a table of
  /// their own, and their positions do not count entries.
  static let logLag = Gauge("replica lag", .entries, panes: ["replication", "raft"]) { views in
    views(["nodes"]).flatMap { $0["table"] == nil ? $0.spread(at: "rows.lastIndex") : nil }
  }
}

extension JSON {
  /// The values at a dotted path, which leads through every element of an array.
  package func values(at path: String) -> [JSON] {
    path.split(separator: ".").reduce([self]) { parents, name in
      parents.compactMap { $0[String(name)] }.flatMap { child -> [JSON] in
        if case .array(let elements) = child { elements } else { [child] }
      }
    }
  }

  package func integers(at path: String) -> [Int] {
    values(at: path).compactMap { if case .number(let text) = $0 { Int(text) } else { nil } }
  }

  /// The difference between the largest and the smallest number at a path.
  package func spread(at path: String) -> Int? {
    let numbers = integers(at: path)
    guard let low = numbers.min(), let high = numbers.max() else { return nil }
    return high - low
  }
}
