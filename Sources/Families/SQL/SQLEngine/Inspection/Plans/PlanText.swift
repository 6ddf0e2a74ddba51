import EngineAPI

/// Formats a plan as EXPLAIN's text output.
///
///     Hash Join  (cost=1.07..2.15 rows=3 width=12) (actual time=0.031..0.034 rows=3 loops=1)
///       Hash Cond: (o.customer = c.id)
///       ->  Seq Scan on orders o  (cost=0.00..1.03 rows=3 width=8) (actual …)
///       ->  Hash  (cost=1.03..1.03 rows=3 width=8) (actual …)
///             Buckets: 1024  Batches: 1  Memory Usage: 9kB
///             ->  Seq Scan on customers c  (cost=0.00..1.03 rows=3 width=8) (actual …)
///
/// **Source:** PostgreSQL 15, `explain.c`, for the wording, order and indentation.
struct PlanText {
  let options: ExplainOptions

  /// - Parameter indentation: the indentation of the node's line; nil for the root.
  func lines(of tree: PlanTree, indentation: Int? = nil) -> [String] {
    let arrow = indentation.map { String(repeating: " ", count: $0) + "->  " } ?? ""
    let inner = indentation.map { $0 + 6 } ?? 2
    let blanks = String(repeating: " ", count: inner)
    var lines = [arrow + tree.label(isVerbose: options.isVerbose) + costsAndActuals(of: tree)]
    lines += details(of: tree).map { blanks + $0 }
    for child in tree.children {
      switch child.relationship {
      case .subplan(let name), .initPlan(let name):
        lines.append(blanks + name)
        lines += self.lines(of: child, indentation: inner + 2)
      default: lines += self.lines(of: child, indentation: inner)
      }
    }
    return lines
  }

  private func costsAndActuals(of tree: PlanTree) -> String {
    var text = ""
    if options.showsCosts {
      let estimate = tree.estimate
      text +=
        "  (cost=\(Self.cost(estimate.startCost))..\(Self.cost(estimate.cost))"
        + " rows=\(Self.rows(estimate)) width=\(estimate.widthBytes))"
    }
    guard options.analyzes, let actual = tree.actual else { return text }
    if actual.loops == 0 { return text + " (never executed)" }
    let loops = Double(actual.loops)
    var parts: [String] = []
    if options.showsTiming {
      parts.append(
        "time=\(Self.milliseconds(Double(actual.startNanoseconds) / loops))"
          + "..\(Self.milliseconds(Double(actual.nanoseconds) / loops))")
    }
    parts.append("rows=\(Self.integerText(Double(actual.rows) / loops))")
    parts.append("loops=\(actual.loops)")
    return text + " (actual \(parts.joined(separator: " ")))"
  }

  private func details(of tree: PlanTree) -> [String] {
    var lines: [String] = []
    if options.isVerbose, !tree.outputs.isEmpty {
      lines.append("Output: " + tree.outputs.joined(separator: ", "))
    }
    for detail in tree.details where !detail.isVerbose || options.isVerbose {
      if detail.name.hasSuffix(" Heap Blocks") {
        lines.append(
          "Heap Blocks: \(detail.name.prefix(5).lowercased())=\(Self.text(of: detail.value))")
      } else if !Self.memoryDetails.contains(detail.name) {
        lines.append("\(detail.name): \(Self.text(of: detail.value))")
      }
    }
    if let line = memoryLine(of: tree) { lines.append(line) }
    if options.showsBuffers, options.analyzes, let buffers = tree.actual?.buffers {
      var parts = buffers.named.compactMap { kind, counts -> String? in
        let words = counts.named.filter { $0.count > 0 }.map { "\($0.name)=\($0.count)" }
        return words.isEmpty ? nil : ([kind] + words).joined(separator: " ")
      }
      let spilled = tree.totalTemporaryPageCount
      if spilled > 0 { parts.append("temp read=\(spilled) written=\(spilled)") }
      if !parts.isEmpty { lines.append("Buffers: " + parts.joined(separator: ", ")) }
    }
    return lines
  }

  /// The details that share one line.
  private static let memoryDetails: Set = [
    "Sort Method", "Sort Space Used", "Sort Space Type", "Buckets", "Original Hash Buckets",
    "Batches", "Original Hash Batches", "Planned Partitions", "Memory Usage", "Disk Usage",
  ]

  private func memoryLine(of tree: PlanTree) -> String? {
    func value(_ name: String) -> String {
      tree.details.first { $0.name == name }.map { Self.text(of: $0.value) } ?? ""
    }
    if !value("Sort Method").isEmpty {
      return "Sort Method: \(value("Sort Method"))  \(value("Sort Space Type")): "
        + "\(value("Sort Space Used"))kB"
    }
    guard !value("Batches").isEmpty else { return nil }
    var parts = ["Batches: \(value("Batches"))", "Memory Usage: \(value("Memory Usage"))kB"]
    if tree.name == "Hash" {
      parts.insert("Buckets: \(value("Buckets"))", at: 0)
      let original = [value("Original Hash Buckets"), value("Original Hash Batches")]
      if original != [value("Buckets"), value("Batches")] {
        for index in original.indices { parts[index] += " (originally \(original[index]))" }
      }
    } else {
      if value("Batches") != "1" { parts.append("Disk Usage: \(value("Disk Usage"))kB") }
      if options.showsCosts, value("Planned Partitions") != "0" {
        parts.insert("Planned Partitions: \(value("Planned Partitions"))", at: 0)
      }
    }
    return parts.joined(separator: "  ")
  }

  static func text(of value: PlanTree.Detail.Value) -> String {
    switch value {
    case .text(let text): text
    case .list(let parts): parts.joined(separator: ", ")
    case .number(let number, let decimals): Math.format(number, decimals: decimals)
    }
  }

  static func cost(_ value: Double) -> String { Math.format(value, decimals: 2) }

  static func rows(_ estimate: PlanTree.Estimate) -> String {
    estimate.widthBytes == 0 && estimate.rows == 0 ? "0" : integerText(max(1, estimate.rows))
  }

  static func integerText(_ value: Double) -> String {
    "\(Int(max(0, min(value, 1e15)).rounded()))"
  }

  static func milliseconds(_ nanoseconds: Double) -> String {
    Math.format(nanoseconds / 1e6, decimals: 3)
  }
}
